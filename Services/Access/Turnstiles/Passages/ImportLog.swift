import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Tables

/// Imports a terminal's stored log as passages, by the same rules as live readings. A repeat changes nothing.
struct ImportLog: Sendable {
    let log: TerminalLog
    /// The device's registered name.
    let device: String
    /// The roster's number of each user of the terminal.
    let numbers: [String: String]
    /// Days to add to every date.
    let moveDays: Int
    var first = Day(daysSince1970: 0)
    var last = Day(daysSince1970: 60_000)

    /// - Parameter users: `user,person_number`
    init(_ log: TerminalLog, device: String, users: NamedRows, movedBy moveDays: Int = 0) {
        self.log = log
        self.device = device
        numbers = Dictionary(users.rows.map { (NumberSpelling.whole($0["user"]), $0["person_number"]) }) { first, _ in first }
        self.moveDays = moveDays
    }

    /// Returns the import report of a user list's unused cells and rows: people are matched by their numbers only.
    static func account(of users: NamedRows) -> CellAccount {
        var account = users.account
        account.add(CardList.namesBesideNumbers(in: users))
        for damage in users.damage { account.skip(users.place(ofLine: damage.line), cells: damage.cells + ["…"], why: damage.why) }
        var seen: Set<String> = []
        for row in users.rows {
            if seen.insert(NumberSpelling.whole(row["user"])).inserted, !row["user"].isEmpty, !row["person_number"].isEmpty { continue }
            account.skip(
                users.place(ofLine: row.line), cells: row.cells, why: Sentence("Each user needs one row, with the number of the lists."))
        }
        return account
    }

    struct Done: Sendable {
        var result = RecordReadings.Result()
        var inPeriod = 0
        /// The terminal's user numbers that match no person.
        var strangers: Set<String> = []
        /// The lines that cannot be read, match no person, or have a time in the future.
        var refused: [(line: Int, reason: String)] = []
    }

    /// - Returns: nil when there is no such device.
    /// - Throws: ``Device/Ambiguous`` where no school is given and several have a device of this name.
    func run(_ database: Database, _ outbox: Outbox, at now: Date, school: UUID? = nil) async throws -> Done? {
        let found = try await database.read { [self] tx -> (Device, SchoolZone, [String: UUID], Set<String>)? in
            guard let known = try Device.called(device, at: school, in: tx) else { return nil }
            let own = try Directory.people(rosterNumbers: Set(numbers.values), school: known.schoolID, in: tx)
            let guests = try Directory.people(rosterNumbers: Set(numbers.values).subtracting(own.keys), in: tx)
            let people = own.merging(guests) { own, _ in own }
            return (known, try Directory.zone(of: known.schoolID, in: tx), people, try log.listUsers(at: known, in: tx))
        }
        guard let (terminal, zone, people, listed) = found else { return nil }
        let read = log.readings(
            of: terminal, whose: { numbers[$0].flatMap { people[$0] } }, listed: listed, in: zone, movedBy: moveDays, from: first,
            until: last, at: now)
        let arrivals = read.arrivals
        var done = Done(inPeriod: arrivals.count, strangers: Set(read.strangers.map(\.user)))
        done.refused += log.bad.map { ($0.line, $0.reason) }
        done.refused += read.strangers.map { ($0.line, "the user \($0.user) is no known person") }
        done.refused += read.ahead.map { ($0.line, "this time is still to come") }
        for start in stride(from: 0, to: arrivals.count, by: 500) {
            let batch = RecordReadings(arrivals: Array(arrivals[start..<min(start + 500, arrivals.count)]), today: zone.day(of: now))
            let result = try await database.transaction { try batch.run(in: $0, outbox: outbox) }
            done.result.passages += result.passages
            done.result.repeats += result.repeats
            done.result.doubleTouches += result.doubleTouches
        }
        return done
    }
}
