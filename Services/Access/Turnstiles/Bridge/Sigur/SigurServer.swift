import Foundation
import Kernel

/// A school's Sigur server, which calls for all of its access points, and the translation of its calls.
struct SigurServer: Sendable {
    struct Decision: Decodable, Sendable {
        let keyHex, accessPoint, direction: LooseScalar?
    }

    struct Passages: Decodable, Sendable {
        struct Log: Decodable, Sendable {
            let logId, time, empId, accessPoint, direction, keyHex: LooseScalar?
        }

        let logs: [Lenient<Log>]
    }

    /// The result of translating a batch of passages.
    struct Batch: Sendable, Equatable {
        /// The readings by device name.
        var translations: [String: Translation] = [:]
        var unknownPoints: Set<Int64?> = []
        /// The highest `logId` that is dealt with. Any lower answer brings the same batch again without end.
        var confirmed: Int64 = 0
    }

    /// The most log entries taken from one call; the server sends the rest again.
    static let mostLogs = 2000

    /// The device with whose name and password the server signs in.
    let device: BridgedDevice
    let points: [BridgedDevice]

    /// Returns the device registered for an access point's number.
    ///
    /// If the signing-in device has no number, it stands for all access points without a device of their own.
    func device(at point: LooseScalar?) -> BridgedDevice? {
        let serial = point?.number.map(String.init)
        let isOnlyOne = serial == nil && points.isEmpty
        return points.first { $0.settings.serial == serial }
            ?? (device.settings.serial == nil || device.settings.serial == serial || isOnlyOne ? device : nil)
    }

    /// Converts Sigur's direction: 1 is out, 2 is in.
    ///
    /// That is known of its database and only assumed of its JSON, hence the setting that swaps them.
    static func direction(_ sent: LooseScalar?, at device: BridgedDevice) -> Direction? {
        device.settings.way([1: .left, 2: .entered][sent?.number])
    }

    func translate(_ passages: Passages) -> Batch {
        var batch = Batch()
        let numbered = passages.logs.compactMap { entry in entry.value.flatMap { log in log.logId?.number.map { (id: $0, log: log) } } }
        batch.translations[device.name, default: Translation()].unreadable = passages.logs.count - numbered.count
        for (id, log) in numbered.sorted(by: { $0.id < $1.id }).prefix(Self.mostLogs) {
            batch.confirmed = id
            guard let point = device(at: log.accessPoint) else {
                batch.unknownPoints.insert(log.accessPoint?.number)
                continue
            }
            Self.take(log, id: id, at: point, into: &batch.translations[point.name, default: Translation()])
        }
        return batch
    }

    private static func take(_ log: Passages.Log, id: Int64, at point: BridgedDevice, into translation: inout Translation) {
        guard let seconds = log.time?.number, (0..<7_000_000_000).contains(seconds) else { return translation.unreadable += 1 }
        let card = log.keyHex?.text.flatMap { $0.contains { $0 != "0" } ? $0 : nil }
        // Without a card, as after a face or a button, the employee's number counts if there is one.
        let user = card == nil ? log.empId?.number.flatMap { $0 > 0 ? Int($0) : nil } : nil
        guard card != nil || user != nil else { return }
        let time = Date(timeIntervalSince1970: TimeInterval(seconds))
        let utc = time.formatted(.iso8601)
        // A server that is installed anew counts from 1 again, so the time is part of the key.
        let reading = BridgedReading(
            key: "\(id)/\(seconds)", at: point.settings.sendsLocalTime ? String(utc.dropLast()) : utc, card: card, user: user,
            direction: direction(log.direction, at: point))
        translation.add(reading, of: point.settings.sendsLocalTime ? Day(daysSince1970: Int(seconds / 86_400)) : point.zone.day(of: time))
    }
}
