import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// «Мои посетители»: who comes to somebody of the staff, who waits for him now, and a form to announce another one (BY-09).
struct OwnVisitorsPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let name: String
        let about: String
        let state: Tag?
        let pass: String
        /// Until he has come.
        let cancel: String?
    }

    /// What is asked about a visitor.
    struct Asked: Encodable, Sendable, Equatable {
        let name: Field
        let host: Field
        let purpose: Field
        let from: Field
        let until: Field
        let begins: Field
        let ends: Field
        let document: Field
    }

    static let template = "visitors/own"
    static let address = "/access/visitors"
    let title: String
    let section = "visitors"
    let done: String?
    let visitors: [Row]
    let hasVisitors: Bool
    let nothing: StateBlock
    /// For whoever works at several schools.
    let school: Field?
    let asked: Asked
    let hosts: [String]
}

extension OwnVisitorsPage {
    init(for visit: Visit, _ database: Database, wrong: FieldErrors = FieldErrors()) async throws {
        let typed: Form? = try await wrong.messages.isEmpty ? nil : visit.form()
        let (viewer, today) = (visit.viewer, visit.today)
        let read = try await database.read { tx in
            let schools = try AnnounceForm.schools(of: viewer, in: tx)
            return (
                schools: schools,
                visitors: try Visitor.of(viewer.personID, from: today, in: tx).filter { schools.map(\.id).contains($0.schoolID) },
                hosts: try schools.map { try Hosts(at: $0.id, in: tx) }
            )
        }
        title = visit.tr("My visitors")
        done = visit.query("done") == "cancelled" ? visit.tr("He is not expected any more.") : nil
        visitors = read.visitors.map { visitor -> Row in
            let address = "\(Self.address)/\(visitor.id.text)"
            var host: PersonName?
            if let person = visitor.facts.host, person != viewer.personID { host = read.hosts.compactMap { $0[person] }.first }
            return Row(
                name: visitor.facts.name, about: visit.about(visitor, host: host), state: visit.state(of: visitor), pass: "\(address)/pass",
                cancel: visitor.enteredAt == nil ? "\(address)/cancellation" : nil)
        }
        hasVisitors = !visitors.isEmpty
        nothing = .empty(
            visit.tr("You expect nobody"), visit.tr("Say who comes, and the guard lets him in without a question and tells you."))
        let chosen = typed?["school"] ?? ""
        let choices = read.schools.map { Field.Choice($0.id.text, $0.name, isChosen: $0.id.text == chosen) }
        school = choices.count < 2 ? nil : Field.choice("school", visit.tr("School"), choices)
        asked = Asked(typed, wrong, visit)
        hosts = Array(Set(read.hosts.flatMap(\.names))).sorted()
    }
}

extension OwnVisitorsPage.Asked {
    fileprivate init(_ typed: Form?, _ wrong: FieldErrors, _ visit: Visit) {
        func value(_ name: String) -> String { typed?[name] ?? "" }
        func time(_ name: String, _ label: String) -> Field { .text(name, label, value: value(name), wrong: wrong[name], type: "time") }
        name = .text(
            "name", visit.tr("Who comes"), value: value("name"), hint: visit.tr("Surname, name and patronymic"), wrong: wrong["name"],
            autocomplete: "off", most: 120, isRequired: true)
        host = .text(
            "host", visit.tr("To whom"), value: value("host"), hint: visit.tr("Leave it empty when he comes to you."), wrong: wrong["host"],
            autocomplete: "off", suggestions: "hosts")
        purpose = .text("purpose", visit.tr("What for"), value: value("purpose"), wrong: wrong["purpose"], autocomplete: "off", most: 120)
        let first = typed == nil ? visit.today.iso : value("from")
        from = .day("from", visit.tr("Day"), value: first, wrong: wrong["from"], isRequired: true)
        until = .day(
            "until", visit.tr("Last day"), value: value("until"), hint: visit.tr("For whoever comes on several days."),
            wrong: wrong["until"])
        begins = time("begins", visit.tr("Comes at"))
        ends = time("ends", visit.tr("Goes by"))
        document = .text(
            "document", visit.tr("Document"), value: value("document"),
            hint: visit.tr("Only where your school's rules ask for it. Otherwise he shows it to the guard, and nobody copies it."),
            wrong: wrong["document"], autocomplete: "off", most: 120)
    }
}

/// Somebody of the staff announces a visitor, or takes it back.
struct AnnounceForm {
    let database: Database

    /// Where somebody works, class teachers too.
    static func schools(of viewer: Viewer, in tx: borrowing Transaction) throws -> [SchoolRecord] {
        let places = try Directory.places(of: viewer, .announceVisitors, in: tx)
        return try Directory.schools(Array(Set(places.map(\.schoolID))), in: tx)
    }

    func announce(_ visit: Visit) async throws -> Answer {
        let (form, viewer, now, id) = (try await visit.form(), visit.viewer, visit.now, UUID.v7(at: visit.now))
        try await database.transaction { tx in
            let schools = try Self.schools(of: viewer, in: tx)
            guard let school = schools.first(where: { $0.id.text == form["school"] }) ?? schools.first else { throw Problem.notFound }
            let facts = try TypedVisitor(form: form, visit: visit).facts(own: viewer.personID, among: Hosts(at: school.id, in: tx))
            try AnnounceVisitor(school: school.id, facts: facts, by: viewer.personID).run(id, at: now, in: tx)
        }
        // The guard's page has him at once.
        await AccessService.passagesHeard.tellAll(database)
        return .seeOther("\(OwnVisitorsPage.address)/\(id.text)/pass")
    }

    /// Somebody else's visitor is none.
    func cancel(_ visit: Visit) async throws -> Answer {
        let (id, viewer, today, now) = (try visit.uuid("visitor"), visit.viewer, visit.today, visit.now)
        try await database.transaction { tx in
            guard let visitor = try Visitor.visitor(id, on: today, in: tx), try visitor.concerns(viewer, in: tx) else {
                throw Problem.notFound
            }
            try AnnounceVisitor.cancel(id, at: now, in: tx)
        }
        await AccessService.passagesHeard.tellAll(database)
        return .seeOther("\(OwnVisitorsPage.address)?done=cancelled")
    }
}
