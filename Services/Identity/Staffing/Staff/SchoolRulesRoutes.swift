import Directory
import Foundation
import Messaging
import Postgres
import Web

/// The routes of the sign-in rules, which a school's administrators, an authorised body or a caterer's manager set (SC-06).
struct SchoolRulesRoutes: Sendable {
    private struct Fields: Inputs {
        /// The two-factor rule: `yes` requires it and keeps a narrow rule narrow, `whole` widens it, anything else
        /// lifts it.
        let secondStep = Input.line("second_factor", maximumLength: 20)
        let signs = Input.line("password_signs", maximumLength: 20)
        /// `yes` or `no`; anything else leaves the rule as it is.
        let ownPhones: Input<String> = .line("own_phones", maximumLength: 20)
    }

    private static let done = Input.line("done", maximumLength: 20).optional

    let database: Database
    let outbox: Outbox

    func add(to book: inout RouteBook) {
        let school = RouteSubject.school(parameter: "school")
        let municipality = RouteSubject.school(parameter: "municipality")
        book.page("/identity/schools/{school}/warnings", .administer, about: school) { try await WarningsPage(for: $0, database) }
        book.page("/identity/schools/{school}/rules", .administer, about: school, inputs: Self.done) {
            try await show($0, of: $0.uuid("school"), partner: nil)
        }
        book.post("/identity/schools/{school}/rules", .administer, about: school, inputs: Fields().conditional) {
            try await save($0, of: $0.uuid("school"))
        }
        book.page("/identity/municipalities/{municipality}/rules", .keepMunicipalStaff, about: municipality, inputs: Self.done) {
            try await show($0, of: $0.uuid("municipality"), partner: .municipality)
        }
        book.post("/identity/municipalities/{municipality}/rules", .keepMunicipalStaff, about: municipality, inputs: Fields().conditional) {
            try await save($0, of: $0.uuid("municipality"))
        }
        let caterer: RouteSubject = .school(parameter: "caterer")
        book.page("/identity/caterers/{caterer}/rules", .keepCatererStaff, about: caterer, inputs: Self.done) {
            try await show($0, of: $0.uuid("caterer"), partner: .caterer)
        }
        book.post("/identity/caterers/{caterer}/rules", .keepCatererStaff, about: caterer, inputs: Fields().conditional) {
            try await save($0, of: $0.uuid("caterer"))
        }
    }

    private func show(_ visit: Visit, of place: UUID, partner: PartnerKind?) async throws -> SchoolRulesPage {
        let (rules, staff) = try await database.read { try (SchoolRules.read(place, in: $0), StaffMember.of(place, in: $0)) }
        guard let rules else { throw Problem.notFound }
        let without = staff.count { member in
            !member.hasSecondFactor && member.roles.contains { SecondStepRule.whole.roles.contains($0.role) }
        }
        return SchoolRulesPage(visit, rules, partner: partner, without: without, done: visit.query(Self.done) != nil)
    }

    private func save(_ visit: Visit, of place: UUID) async throws -> Answer {
        let reader = try await visit.formReader()
        let fields = Fields()
        let chosen = reader[fields.secondStep]
        let command = ChangeSchoolRules(
            school: place, needsSecondFactor: chosen == "yes" || chosen == "whole", widens: chosen == "whole",
            allowsPasswordSigns: reader[fields.signs] == "yes", by: visit.viewer.personID, now: visit.now)
        let phones: ChangeOwnPhoneRule? = ["yes": true, "no": false][reader[fields.ownPhones] ?? ""].map {
            ChangeOwnPhoneRule(school: place, isAllowed: $0, by: command.by, now: command.now)
        }
        if !command.needsSecondFactor, let question = try await visit.questionAboutProof(at: visit.path) { return question }
        try await database.transaction { tx in
            try command.run(in: tx)
            try phones?.run(in: tx, outbox)
        }
        return .seeOther("\(visit.path)?done=yes")
    }
}
