import Directory
import Foundation
import Kernel
import Postgres
import Web

/// Handles changes to a roll call: the marks that a phone sends, and the forms that do the same without scripts.
struct RollCallForms {
    struct Ticks: Inputs {
        /// The person to tick as having come out.
        let out = Input.identifier("out").optional
        /// The person whose ticks are withdrawn.
        let back = Input.identifier("back").optional
        let name = Input.line("name", .tr("Somebody who is not on the list"), maximumLength: RollCallMarks.longestName).optional
    }

    static let ticks = Ticks()
    let database: Database

    /// Merges what a telephone has sent, and answers with the list as it is now.
    func merge(_ visit: Visit) async throws -> Answer {
        let school = try await database.read { try RollCallSchool(for: visit, in: $0).record }
        let marks = try visit.json(RollCallMarks.self)
        try await database.transaction { tx in
            let mayEnd = try Directory.workplaces(of: visit.viewer, .endRollCall, in: tx).contains(school.id)
            try marks.merge(at: school.id, from: visit.viewer.personID, mayEnd: mayEnd, now: visit.now, in: tx)
        }
        if !marks.starts.isEmpty || !marks.ends.isEmpty { await GateNews.tell(school.id, database) }
        return .json(try await database.read { try RollCallList(of: school, for: visit, in: $0) })
    }

    /// Begins a roll call. A second press makes a second start, which joins the first.
    func begin(_ visit: Visit) async throws -> Answer {
        let start = RollCallMarks.Press(start: .v7(), now: visit.now, building: visit.query(RollCallSchool.building))
        let school = try await database.transaction { tx -> UUID in
            let record: SchoolRecord = try RollCallSchool(for: visit, in: tx).record
            guard start.building.map(record.hasBuilding) ?? true else { throw Problem.notFound }
            let school = record.id
            try RollCallMarks(starts: [start]).merge(at: school, from: visit.viewer.personID, mayEnd: false, now: visit.now, in: tx)
            return school
        }
        await GateNews.tell(school, database)
        return .seeOther(Routes.address("/access/roll-calls/{call}", start.start))
    }

    func tick(_ visit: Visit) async throws -> Answer {
        let start = try visit.uuid("call")
        let reader = visit.viewer.personID
        let (out, back, name) = try await visit.formReader().read(Self.ticks.out, Self.ticks.back, Self.ticks.name)
        try await database.transaction { tx in
            let own = try Directory.workplaces(of: visit.viewer, .callRoll, in: tx)
            guard let (school, call) = try RollCall.find(start, at: own, in: tx) else { throw Problem.notFound }
            var marks = RollCallMarks()
            marks.ticks = try call.ticks(at: school, in: tx).filter { $0.person == back }.map {
                RollCallMarks.Tick(id: $0.id, start: start, person: $0.person, name: $0.typedName, isWithdrawn: true)
            }
            if let out { marks.ticks.append(RollCallMarks.Tick(id: .v7(), start: start, person: out, by: reader)) }
            if let name { marks.ticks.append(RollCallMarks.Tick(id: .v7(), start: start, person: .v7(), name: name, by: reader)) }
            try marks.merge(at: school, from: reader, mayEnd: false, now: visit.now, in: tx)
        }
        return .seeOther(Routes.address("/access/roll-calls/{call}", start, fragment: (out ?? back).map { "at-\($0.text)" }))
    }

    func end(_ visit: Visit) async throws -> Answer {
        let start = try visit.uuid("call")
        let school = try await database.transaction { tx -> UUID in
            let own = try Directory.workplaces(of: visit.viewer, .endRollCall, in: tx)
            guard let (school, call) = try RollCall.find(start, at: own, in: tx) else { throw Problem.notFound }
            guard call.isRunning(at: visit.now) else { return school }
            let marks = RollCallMarks(ends: [RollCallMarks.Press(start: call.id, now: visit.now)])
            try marks.merge(at: school, from: visit.viewer.personID, mayEnd: true, now: visit.now, in: tx)
            return school
        }
        await GateNews.tell(school, database)
        return .seeOther(Routes.address("/access/roll-calls/{call}", start))
    }
}
