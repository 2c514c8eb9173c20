import Directory
import Events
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
        /// The building's name; nil at a school with one.
        let building: String?
    }

    /// A building in which no roll call is running.
    struct Building: Encodable, Sendable, Equatable {
        let name: String
        /// The URL that begins one.
        let begin: String
    }

    static let template = "roll-call/all"
    let title: String
    let section = "roll-call"
    let school: String
    let calls: [Line]
    /// The URL that begins a roll call; nil while one is running, and at a school with several buildings.
    let begin: String?
    let buildings: [Building]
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
                address: Routes.address("/access/roll-calls/{call}", call.id), building: read.school.nameOfBuilding(call.building))
        }
        let running: [RollCall] = read.calls.filter { $0.isRunning(at: visit.now) }
        begin =
            running.isEmpty && read.school.buildings.isEmpty ? Routes.address("/access/roll-calls", query: ["school": read.school.id]) : nil
        buildings = read.school.buildings.filter { one in !running.contains { $0.concerns(one.id, of: read.school) } }.map {
            Building(name: $0.name, begin: Routes.address("/access/roll-calls", query: ["school": read.school.id, "building": $0.id]))
        }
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
