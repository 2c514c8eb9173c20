import Directory
import Foundation
import Messaging
import Postgres
import Web

struct WordingInputs: Inputs {
    let authority = Input.text("authority", .tr("Founder or education authority"), maximumLength: 300).or("")
    let name = Input.text("name", .tr("Full name of the school"), maximumLength: 400).or("")
    let details = Input.text("details", .tr("Address, telephone, registration numbers"), maximumLength: 400).or("")
    let place = Input.line("place", .tr("Town or village"), maximumLength: 100).or("")
    let preamble = Input.text("preamble", .tr("Words before «I order»"), maximumLength: 1000).or("")
    let admission = Input.line("admission", .tr("Grounds of an admission"), maximumLength: 300).or("")
    let leaving = Input.line("leaving", .tr("Grounds of leaving at the family's wish"), maximumLength: 300).or("")
    let move = Input.line("move", .tr("Grounds of a move to another class"), maximumLength: 300).or("")
    let control = Input.line("control", .tr("Last item of an order"), maximumLength: 300).or("")
    let certificate = Input.text("certificate", .tr("Last words of a certificate"), maximumLength: 600).or("")

    subscript(part: Wording.Part) -> Input<String> {
        switch part {
        case .authority: authority
        case .name: name
        case .details: details
        case .place: place
        case .preamble: preamble
        case .admission: admission
        case .leaving: leaving
        case .move: move
        case .control: control
        case .certificate: certificate
        }
    }
}

/// Stores a school's letterhead and wording. Papers that exist keep theirs.
enum WordingForm {
    static let inputs = WordingInputs()

    static func add(to book: inout RouteBook, _ database: Database, _ outbox: Outbox) {
        let path = "/identity/schools/{school}/letterhead"
        let school: RouteSubject = .school(parameter: "school")
        book.page(path, .keepOrders, about: school, inputs: Input.saved) { try await WordingPage(for: $0, database) }
        book.form(
            path, .keepOrders, about: school, inputs: inputs,
            again: { try await WordingPage(for: $0, database, errors: $1) }
        ) { try await save($0, database, outbox) }
    }

    private static func save(_ visit: Visit, _ database: Database, _ outbox: Outbox) async throws -> Answer {
        let school: UUID = try visit.uuid("school")
        let reader: FormReader = try await visit.formReader()
        var errors = FieldErrors()
        var texts: [String: String] = [:]
        for part in Wording.Part.allCases {
            let text: String = reader.read(inputs[part], noting: &errors) ?? ""
            if text.count(where: \.isNewline) >= 6 { errors[inputs[part]] = visit.tr("Six lines at most.") }
            if !text.isEmpty, text != Wording().text(part, visit) { texts[part.rawValue] = text }
        }
        try errors.throwIfAny()
        try await database.transaction { [texts] tx in
            try tx.execute("update school set version = version + 1 where id = \(school)")
            try tx.execute(
                """
                insert into school_wording (school_id, wording) values (\(school), \(JSON(texts)))
                on conflict (school_id) do update set wording = excluded.wording
                """)
            try TouchedPeople(schools: [school]).publish(to: outbox, in: tx)
        }
        return .seeOther(Routes.address("/identity/schools/{school}/letterhead", school, query: ["saved": 1]))
    }
}
