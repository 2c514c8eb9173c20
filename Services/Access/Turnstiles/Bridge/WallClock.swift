import Foundation
import Kernel

/// A time as controllers write it: `2026-12-01 08:05:11`, in the school's zone.
struct WallClock: Sendable, Equatable {
    let text: String
    /// The date; nil for digits that are no real date and time, as a clock may show after a loss of power.
    let day: Day?

    /// Parses `YYYY-MM-DD hh:mm:ss`; returns nil for any other shape.
    init?(_ text: String) {
        let bytes = Array(text.utf8)
        let shape = Array("0000-00-00 00:00:00".utf8)
        let digits = UInt8(ascii: "0")...UInt8(ascii: "9")
        guard bytes.count == shape.count, zip(bytes, shape).allSatisfy({ $1 == digits.lowerBound ? digits.contains($0) : $0 == $1 }) else {
            return nil
        }
        func number(at place: Int) -> Int { Int(bytes[place] - digits.lowerBound) * 10 + Int(bytes[place + 1] - digits.lowerBound) }
        self.text = text
        day = number(at: 11) < 24 && number(at: 14) < 60 && number(at: 17) < 60 ? Day(String(text.prefix(10))) : nil
    }

    init(_ moment: Date, in zone: SchoolZone) {
        let today = zone.day(of: moment)
        let minutes = zone.timeOfDay(of: moment).minutes
        let parts = [minutes / 60, minutes % 60, Int(moment.timeIntervalSince1970) % 60].map { $0 < 10 ? "0\($0)" : "\($0)" }
        text = "\(today.iso) \(parts.joined(separator: ":"))"
        day = today
    }

    /// ISO 8601 without an offset.
    var iso: String? { day.map { "\($0.iso)T\(text.suffix(8))" } }

    /// Whether it is within a few minutes of the present.
    func isRecent(at now: Date, in zone: SchoolZone) -> Bool {
        WallClock(now - 300, in: zone).text <= text && text <= WallClock(now + 300, in: zone).text
    }
}
