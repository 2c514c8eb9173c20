import Foundation
import Kernel

/// Writes the API's JSON straight into bytes, because `JSONEncoder` builds a tree of all values first and a page has 1,000 rows.
public struct APIWriter {
    private static let hexadecimalDigits: [UInt8] = Array("0123456789abcdef".utf8)

    private(set) var bytes: [UInt8] = []
    private let zone: SchoolZone
    /// The quarter of an hour, counted from 1970, for which `offsetMinutes` holds. Clocks change only between such quarters.
    private var quarter: Int = .min
    private var offsetMinutes: Int = 0

    /// - Parameter zone: the zone with whose offset moments are written.
    init(zone: SchoolZone, capacity: Int = 0) {
        self.zone = zone
        bytes.reserveCapacity(capacity)
    }

    mutating func append(_ literal: StaticString) {
        bytes.append(contentsOf: UnsafeBufferPointer(start: literal.utf8Start, count: literal.utf8CodeUnitCount))
    }

    mutating func append(bytes more: [UInt8]) { bytes.append(contentsOf: more) }

    mutating func write(number: Int64) { bytes.append(contentsOf: String(number).utf8) }

    mutating func write(identifier: UUID) {
        append("\"")
        bytes.append(contentsOf: identifier.text.utf8)
        append("\"")
    }

    mutating func write(text: String) {
        append("\"")
        for byte in text.utf8 {
            switch byte {
            case UInt8(ascii: "\""), UInt8(ascii: "\\"):
                append("\\")
                bytes.append(byte)
            case ..<0x20:
                append("\\u00")
                bytes.append(Self.hexadecimalDigits[Int(byte >> 4)])
                bytes.append(Self.hexadecimalDigits[Int(byte & 0xF)])
            default: bytes.append(byte)
            }
        }
        append("\"")
    }

    mutating func write(day: Day) {
        append("\"")
        append(day: day)
        append("\"")
    }

    /// Writes `"2026-11-20T08:03:12.450+03:00"`.
    mutating func write(moment: Date) {
        // Rounding to the database's microseconds first keeps a whole millisecond from being written as the one before it.
        let milliseconds: Int = Self.floor(Int((moment.timeIntervalSince1970 * 1_000_000).rounded()), by: 1000)
        let offset: Int = offset(at: Self.floor(milliseconds, by: 900_000))
        let local: Int = milliseconds + offset * 60_000
        let days: Int = Self.floor(local, by: 86_400_000)
        let time: Int = local - days * 86_400_000
        append("\"")
        append(day: Day(daysSince1970: days))
        append(time / 3_600_000, after: "T")
        append(time / 60_000 % 60, after: ":")
        append(time / 1000 % 60, after: ":")
        append(time % 1000 / 10, after: ".")
        bytes.append(UInt8(ascii: "0") + UInt8(time % 10))
        append(abs(offset) / 60, after: offset < 0 ? "-" : "+")
        append(abs(offset) % 60, after: ":")
        append("\"")
    }

    private mutating func offset(at quarter: Int) -> Int {
        if quarter != self.quarter {
            let start: Date = Date(timeIntervalSince1970: Double(quarter * 900))
            offsetMinutes = (zone.day(of: start).daysSince1970 * 86_400 + zone.second(of: start) - quarter * 900) / 60
            self.quarter = quarter
        }
        return offsetMinutes
    }

    private mutating func append(day: Day) {
        append(day.year / 100, after: "")
        append(day.year % 100, after: "")
        append(day.month, after: "-")
        append(day.day, after: "-")
    }

    private mutating func append(_ twoDigits: Int, after separator: StaticString) {
        append(separator)
        bytes.append(UInt8(ascii: "0") + UInt8(abs(twoDigits) / 10 % 10))
        bytes.append(UInt8(ascii: "0") + UInt8(abs(twoDigits) % 10))
    }

    private static func floor(_ number: Int, by divisor: Int) -> Int { (number < 0 ? number - divisor + 1 : number) / divisor }
}
