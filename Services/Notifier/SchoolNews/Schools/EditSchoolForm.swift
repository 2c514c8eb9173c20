import Foundation
import Kernel
import Postgres
import Web

/// Saves what a school has decided about its public page.
struct EditSchoolForm: Sendable {
    struct Fields: Inputs {
        let isOpen = Input.box("open")
        let address = Input.line("address", .tr("Address"), maximumLength: 300).or("")
        let about = Input.text(
            "about", .tr("About the school"), maximumLength: 5_000,
            hint: .tr("What people ask most often: how to get there, when the office is open, where documents are.")
        ).or("")
        let parts = Input.choice("shows", of: SchoolPage.Part.allCases).many
    }

    static let inputs = Fields()
    let database: Database

    func save(_ visit: Visit) async throws -> Answer {
        let id = try visit.uuid("school")
        let reader = try await visit.formReader()
        let inputs = Self.inputs
        let isOpen = reader.has(inputs.isOpen)
        var errors = FieldErrors()
        if isOpen, reader[inputs.address] == "" { errors[inputs.address] = visit.tr("Write where the school is.") }
        let (address, about, parts) = try reader.read(inputs.address, inputs.about, inputs.parts, besides: errors)
        let page = SchoolPage(schoolID: id, isOpen: isOpen, address: address, about: about, shows: Set(parts))
        try await database.transaction { try page.save(in: $0) }
        RecentSchools.shared.forget(id)
        return .seeOther(Routes.address("/notifier/schools/{school}/page", id, query: ["saved": 1]))
    }
}

extension SchoolPage {
    func save(in tx: borrowing Transaction) throws {
        let shows = shows.map(\.rawValue).sorted()
        try tx.execute(
            """
            insert into school_page (school_id, is_open, address, about, shows)
            values (\(schoolID), \(isOpen), \(address), \(about), \(shows))
            on conflict (school_id) do update set is_open = excluded.is_open, address = excluded.address, about = excluded.about,
                shows = excluded.shows
            """)
    }
}
