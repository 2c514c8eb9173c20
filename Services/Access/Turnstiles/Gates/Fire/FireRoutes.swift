import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The routes of fire mode.
struct FireRoutes {
    /// The query parameter that says the switch was pressed on the guard's page.
    private static let back = Input.tick("back", value: "gate")

    let database: Database

    func add(to book: inout RouteBook) {
        let school = RouteSubject.school(parameter: "school")
        book.get("/access/fire", .switchFireMode, about: .anySchool) { visit in
            let school: SchoolRecord = try await database.read { try visit.school(.switchFireMode, in: $0) }
            return .seeOther(Routes.address("/access/schools/{school}/fire", school.id))
        }
        book.page("/access/schools/{school}/fire", .switchFireMode, about: school) { try await FirePage(for: $0, database) }
        book.post("/access/schools/{school}/fire/start", .switchFireMode, about: school, inputs: Self.back.inQuery) {
            try await change($0, isOn: true)
        }
        book.post("/access/schools/{school}/fire/end", .switchFireMode, about: school, inputs: Self.back.inQuery) {
            try await change($0, isOn: false)
        }
    }

    private func change(_ visit: Visit, isOn: Bool) async throws -> Answer {
        let school = try visit.uuid("school")
        let person = visit.viewer.personID
        let now = visit.now
        try await database.transaction { tx in
            if isOn {
                try FireMode.start(school: school, by: person, at: now, in: tx)
            } else {
                try FireMode.end(school: school, by: person, at: now, in: tx)
            }
        }
        await GateNews.tell(school, database)
        // Sending usually takes less than this, and the page can then say that it is done.
        for _ in 1...10 {
            guard try await database.read({ try FireMode.latest(1, school: school, in: $0) }).first?.isUnsent == true else { break }
            try await Task.sleep(for: .milliseconds(50))
        }
        if visit.isAsked(Self.back) { return .seeOther(Routes.address("/access/schools/{school}/inside", school)) }
        return .seeOther(Routes.address("/access/schools/{school}/fire", school))
    }
}
