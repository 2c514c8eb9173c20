import Directory
import Messaging
import Postgres
import Web

/// The routes of parents' evenings. Each handler checks that the evening concerns the user.
struct EveningRoutes: Sendable {
    let database: Database
    let outbox: Outbox
    let copies: SendCopies

    func add(to book: inout RouteBook) {
        let database: Database = database
        let messages = EveningMessages(copies: copies)
        let staff = OrganiseEvening(database: database, outbox: outbox, messages: messages)
        let family = BookMeetings(database: database, messages: messages)
        book.page("/notifier/evenings/new", .writeAnnouncements, about: .anySchool) {
            try await WriteEveningPage(for: $0, database)
        }
        book.form(
            "/notifier/evenings", .writeAnnouncements, about: .anySchool, inputs: OrganiseEvening.inputs,
            again: { try await WriteEveningPage(for: $0, database, errors: $1) }, { try await staff.publish($0) })
        book.page("/notifier/evenings/{evening}", .readMessages, about: .oneself, inputs: MeetingInputs.outcome) {
            try await staff.open($0)
        }

        book.form(
            "/notifier/evenings/{evening}/proposal", .readMessages, about: .oneself, inputs: MeetingInputs.pairs,
            again: { try await staff.open($0, errors: $1) }, { try await family.propose($0) })
        book.form(
            "/notifier/evenings/{evening}/confirmation", .readMessages, about: .oneself,
            inputs: MeetingInputs.held,
            again: { try await staff.open($0, errors: $1) }, { try await family.confirm($0) })
        book.form(
            "/notifier/evenings/{evening}/move", .readMessages, about: .oneself,
            inputs: MeetingInputs.pair.and(MeetingInputs.time),
            again: { try await staff.open($0, errors: $1) }, { try await family.move($0) })
        book.form(
            "/notifier/evenings/{evening}/release", .readMessages, about: .oneself, inputs: MeetingInputs.pair,
            again: { try await staff.open($0, errors: $1) }, { try await family.release($0) })
        book.form(
            "/notifier/evenings/{evening}/waiting", .readMessages, about: .oneself, inputs: MeetingInputs.pair,
            again: { try await staff.open($0, errors: $1) }, { try await family.wait($0) })
        book.form(
            "/notifier/evenings/{evening}/refusal", .readMessages, about: .oneself,
            again: { try await staff.open($0, errors: $1) }, { try await family.decline($0) })

        book.page("/notifier/evenings/{evening}/list", .readMessages, about: .oneself, inputs: Input<Bool>.saved) {
            try await EveningListPage(for: $0, database)
        }
        book.form(
            "/notifier/evenings/{evening}/offer", .readMessages, about: .oneself, inputs: OrganiseEvening.offerInputs,
            again: { try await EveningListPage(for: $0, database, errors: $1) }, { try await staff.offer($0) })

        book.page(
            "/notifier/evenings/{evening}/families", .writeAnnouncements, about: .anySchool,
            inputs: EveningFamiliesPage.reminded
        ) { visit in
            try await EveningFamiliesPage(for: visit, database)
        }
        book.form(
            "/notifier/evenings/{evening}/leader", .writeAnnouncements, about: .anySchool, inputs: Leadership.input,
            again: { try await EveningFamiliesPage(for: $0, database, errors: $1) }, { try await staff.nameLeader($0) })
        book.post("/notifier/evenings/{evening}/reminder", .writeAnnouncements, about: .anySchool) {
            try await staff.remind($0)
        }
        book.post("/notifier/evenings/{evening}/teachers", .writeAnnouncements, about: .anySchool, inputs: OrganiseEvening.removalInputs) {
            try await staff.remove($0)
        }
        book.post("/notifier/evenings/{evening}/end", .writeAnnouncements, about: .anySchool) {
            try await staff.cancel($0)
        }
    }
}
