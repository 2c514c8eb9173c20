import Directory
import Foundation
import Messaging
import Postgres
import Web

/// Adds, renames and ends a school's tills from their page.
struct TillsForm {
    static let name: Input<String> = .line(
        "name", .tr("Name of the till"), maximumLength: Till.longestName,
        hint: .tr("Families read it: «Till 1», «Buffet».")
    )

    let database: Database
    let outbox: Outbox

    func add(to book: inout RouteBook) {
        let subject: RouteSubject = .school(parameter: "school")
        let again: @Sendable (Visit, FieldErrors) async throws -> TillsPage = { [database] in
            try await TillsPage(for: $0, school: $0.uuid("school"), database, errors: $1)
        }
        book.page("/canteen/tills", .manageDevices, about: .anySchool, inputs: Input.saved) { [database] in
            try await TillsPage(for: $0, school: nil, database)
        }
        book.page("/canteen/schools/{school}/tills", .manageDevices, about: subject, inputs: Input.saved) {
            [database] in
            try await TillsPage(for: $0, school: $0.uuid("school"), database)
        }
        // The answer is the page of tills, which reads its query.
        let registering: any Inputs = Self.name.and(Input.saved.inQuery)
        book.form("/canteen/schools/{school}/tills", .manageDevices, about: subject, inputs: registering, again: again) {
            try await register($0)
        }
        book.form(
            "/canteen/schools/{school}/tills/{till}", .manageDevices, about: subject, inputs: Self.name, again: again
        ) { try await rename($0) }
        book.post("/canteen/schools/{school}/tills/{till}/end", .manageDevices, about: subject) { try await end($0) }
    }

    /// Answers with the page itself, because the key is shown once. Sent again, the form finds its name taken.
    private func register(_ visit: Visit) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let name: String = try await visit.formReader().read(Self.name)
        let key: Till.Key = try await Self.explaining(visit) {
            try await database.transaction { [outbox] in
                try RegisterTill(school: school, name: name).run(in: $0, outbox: outbox)
            }
        }
        return .page(try await TillsPage(for: visit, school: school, database, key: key.key))
    }

    private func rename(_ visit: Visit) async throws -> Answer {
        let till: Till = try await own(visit)
        let name: String = try await visit.formReader().read(Self.name)
        try await Self.explaining(visit) {
            try await database.transaction { [outbox] in
                try RenameTill(till: till.id, name: name).run(in: $0, outbox: outbox)
            }
        }
        return .seeOther(Routes.address("/canteen/schools/{school}/tills", till.schoolID, query: ["saved": 1]))
    }

    private func end(_ visit: Visit) async throws -> Answer {
        let till: Till = try await own(visit)
        try await Self.explaining(visit) {
            try await database.transaction { [outbox] in try EndTill(till: till.id).run(in: $0, outbox: outbox) }
        }
        return .seeOther(Routes.address("/canteen/schools/{school}/tills", till.schoolID, query: ["saved": 1]))
    }

    /// Returns the route's till, if it works at the route's school.
    private func own(_ visit: Visit) async throws -> Till {
        guard let till = try await Till.till(visit.uuid("till"), database), try till.schoolID == visit.uuid("school")
        else { throw Problem.notFound }
        return till
    }

    private static func explaining<T: Sendable>(_ visit: Visit, _ work: () async throws -> T) async throws -> T {
        do {
            return try await work()
        } catch let refused as TillRefused {
            switch refused {
            case .unfitName: throw FieldErrors(name, visit.tr("Fill in this field."))
            case .nameTaken: throw FieldErrors(name, visit.tr("Another till has this name."))
            case .noTill: throw Problem.notFound
            }
        }
    }
}
