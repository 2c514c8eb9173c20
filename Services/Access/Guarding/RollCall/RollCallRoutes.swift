import Directory
import Foundation
import Postgres
import Web

/// The routes of the roll call and their permissions. Each handler picks the school among the viewer's workplaces.
struct RollCallRoutes {
    let database: Database

    func add(to book: inout RouteBook) {
        let database = database
        let forms = RollCallForms(database: database)
        let school = RollCallSchool.input
        book.page("/access/roll-call", .callRoll, about: .anySchool, inputs: school) { try await RollCallPage(for: $0, database) }
        book.get("/access/roll-call/list", .callRoll, about: .anySchool, inputs: school) { visit in
            .json(try await database.read { try RollCallList(of: try RollCallSchool(for: visit, in: $0).record, for: visit, in: $0) })
        }
        book.page("/access/roll-call/running", .seeOneself, about: .oneself) { try await RunningRollCalls(for: $0, database) }
        book.post("/access/roll-call/marks", .callRoll, about: .anySchool, inputs: school.inQuery) { try await forms.merge($0) }
        book.page("/access/roll-calls", .callRoll, about: .anySchool, inputs: school) { try await RollCallsPage(for: $0, database) }
        book.post("/access/roll-calls", .callRoll, about: .anySchool, inputs: school.and(RollCallSchool.building).inQuery) {
            try await forms.begin($0)
        }
        book.page("/access/roll-calls/{call}", .callRoll, about: .anySchool) { try await RollCallResultPage(for: $0, database) }
        book.form(
            "/access/roll-calls/{call}/ticks", .callRoll, about: .anySchool, inputs: RollCallForms.ticks,
            again: { try await RollCallResultPage(for: $0, database, errors: $1) }
        ) { try await forms.tick($0) }
        book.post("/access/roll-calls/{call}/end", .endRollCall, about: .anySchool) { try await forms.end($0) }
    }
}
