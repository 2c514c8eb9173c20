import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The roll call page that a phone caches. It has only texts: `roll-call/page.js` fills it from the cached `RollCallList`.
struct RollCallPage: Page {
    static let template = "roll-call/phone"
    let title: String
    let section = "roll-call"
    let school: String
    let schools: [RollCallSchool.Choice]
    /// The identifier of the school's time zone.
    let zone: String
    let longestName = RollCallMarks.longestName
    let earlier: String
}

extension RollCallPage {
    init(for visit: Visit, _ database: Database) async throws {
        let found = try await database.read { try RollCallSchool(for: visit, in: $0) }
        title = visit.tr("Roll call")
        school = found.record.id.text
        schools = found.choices
        zone = found.record.zone.identifier
        earlier = Routes.address("/access/roll-calls", query: ["school": found.record.id])
    }
}

/// A school's roll calls, the newest first. Without scripts one is begun here.
struct RollCallsPage: Page {
    struct Line: Encodable, Sendable, Equatable {
        let began: String
        let state: String
        let begunBy: String?
        let address: String
    }

    static let template = "roll-call/all"
    let title: String
    let section = "roll-call"
    let school: String
    let calls: [Line]
    /// The URL that begins a roll call; nil while one is running.
    let begin: String?
}

extension RollCallsPage {
    init(for visit: Visit, _ database: Database) async throws {
        let read = try await database.read { tx in
            let school = try RollCallSchool(for: visit, in: tx).record
            let calls = try RollCall.all(at: school.id, in: tx)
            return (school: school, calls: calls, staff: try Directory.people(calls.flatMap(\.begunBy), in: tx))
        }
        let format = Format(visit.language, zone: read.school.zone)
        title = visit.tr("All roll calls")
        school = read.school.name
        calls = read.calls.reversed().map { call in
            Line(
                began: call.began(format, now: visit.now), state: call.state(for: visit, format),
                begunBy: call.whoBegan(among: read.staff, for: visit),
                address: Routes.address("/access/roll-calls/{call}", call.id))
        }
        let isRunning = read.calls.last?.isRunning(at: visit.now) ?? false
        begin = isRunning ? nil : Routes.address("/access/roll-calls", query: ["school": read.school.id])
    }
}

extension RollCall {
    /// Returns the start's date and time in words: «20 ноября, 10:05».
    func began(_ format: Format, now: Date) -> String {
        "\(format.date(format.zone.day(of: beganAt), thisYear: format.zone.day(of: now).year)), \(format.time(beganAt))"
    }

    /// Returns the line naming who began the roll call. That reveals everybody's whereabouts, so it is never anonymous.
    func whoBegan(among staff: [UUID: PersonRecord], for visit: Visit) -> String? {
        let names = begunBy.compactMap { staff[$0]?.name.initials }
        return names.isEmpty ? nil : visit.tr("Begun by: %@", names.joined(separator: ", "))
    }

    func state(for visit: Visit, _ format: Format) -> String {
        if let endedAt { return visit.tr("ended at %@", format.time(endedAt)) }
        return isRunning(at: visit.now) ? visit.tr("is going on") : visit.tr("was not ended")
    }
}
