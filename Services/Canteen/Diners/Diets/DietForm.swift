import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The forms with which the family or the nurse adds, confirms or ends a diet.
struct DietForm {
    struct Fields: Inputs {
        let token = Input.identifier("id").optional
        let kind = Input.choice("kind", .tr("What is it"), of: Diet.Kind.allCases) {
            $0 == .allergy ? .tr("An allergy: must not eat") : .tr("A diet: special meals")
        }
        let what = Input.line(
            "what", .tr("Products or diet"), maximumLength: ChangeDiets.maximumLength,
            hint: .tr("In words that a cook and a cashier understand: nuts, gluten.")
        ).explained(.tr("Describe it in up to 120 characters."))
        let until = Input.day("until", .tr("Until when"), hint: .tr("Leave it empty if there is no end date."))
            .checked(.tr("Enter a future date, or leave it empty.")) { day, visit in day >= visit.today }.optional
    }

    static let inputs = Fields()
    /// Set when the nurse confirms from her list of all diets, to return there. Read from the form or the query.
    static let isFromList = Input.tick("from", value: "all")
    let database: Database

    func say(_ visit: Visit) async throws -> Answer {
        let child = try visit.uuid("child")
        let reader = try await visit.formReader()
        let (kind, what, until) = try reader.read(Self.inputs.kind, Self.inputs.what, Self.inputs.until)
        let first: UUID = reader.form.newID("diet", of: child, token: Self.inputs.token.name, at: visit.now)
        let tooMany = FieldErrors(Self.inputs.what, visit.tr("There are too many entries. Combine similar ones."))
        try await database.transaction { tx in
            // What is typed into the same form after Back is a further entry: an allergy is never dropped as a repeat.
            let isOther: Bool? = try tx.first(
                """
                select (kind, what, until_on) is distinct from (\(kind.rawValue)::text, \(what)::text, \(until)::date)
                from diet where id = \(first)
                """, as: Bool.self)
            let id: UUID = isOther == true ? .derived(from: first, "\(kind.rawValue) \(what) \(until?.iso ?? "")") : first
            do {
                try keep(child, visit, in: tx).say(id, kind, what, until: until, in: tx, at: visit.now)
                try FormTokens.note(reader.form, made: id, as: "diet", visit, in: tx)
            } catch ChangeDiets.Refused.tooMany {
                throw tooMany
            } catch ChangeDiets.Refused.noConsent {
                throw FieldErrors(Self.inputs.what, DietPage.noConsent(visit))
            }
        }
        return .seeOther(Routes.address("/canteen/children/{child}/diet", child))
    }

    func confirm(_ visit: Visit) async throws -> Answer {
        let child = try visit.uuid("child")
        let diet = try visit.uuid("diet")
        try await database.transaction { tx in try keep(child, visit, in: tx).confirm(diet, in: tx, at: visit.now) }
        let isFromList = (try? await visit.formReader())?[Self.isFromList] == true || visit.isAsked(Self.isFromList)
        if isFromList { return .seeOther(Routes.address("/canteen/diets", query: ["confirmed": diet])) }
        return .seeOther(Routes.address("/canteen/children/{child}/diet", child))
    }

    func end(_ visit: Visit) async throws -> Answer {
        let child = try visit.uuid("child")
        let diet = try visit.uuid("diet")
        try await database.transaction { tx in try keep(child, visit, in: tx).end(diet, in: tx, at: visit.now) }
        return .seeOther(Routes.address("/canteen/children/{child}/diet", child))
    }

    private func keep(_ child: UUID, _ visit: Visit, in tx: borrowing Transaction) throws -> ChangeDiets {
        let isNurse = try Directory.decide(visit.viewer, .confirmDiets, about: .child(child), on: visit.today, in: tx) == .allowed
        return ChangeDiets(child: child, by: visit.viewer.personID, isNurse: isNurse)
    }
}
