import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// A child's diets and allergies: for his family, his class's teacher, the nurse and the kitchen.
struct DietPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let what: String
        let detail: String
        let state: Tag
        let confirmation: String?
        let end: Confirmation?
    }

    static let template = "diets/show"
    let title: String
    let section = "meals"
    let name: String
    let accent: String
    let diets: [Row]
    let hasDiets: Bool
    let address: String
    let mayChange: Bool
    /// Why the school reads nothing, and nothing can be added; nil while it may.
    let withheld: String?
    /// The number of the form: sent twice it says one thing.
    let once: String
    let fields: [Field]
}

extension DietPage {
    static func noConsent(_ visit: Visit) -> String {
        visit.tr("The consent to information about health is taken back: the school reads of no diet or allergy, and menus mark no dishes.")
    }

    init(for visit: Visit, _ database: Database, wrong: FieldErrors = FieldErrors()) async throws {
        let child = try visit.uuid("child")
        let typed: Form? = try await wrong.messages.isEmpty ? nil : visit.form()
        let isWithheld = try await database.read { try HealthConsent.isTakenBack(for: child, in: $0) }
        let read = try await database.read { tx -> (ChildRecord, [Diet], [UUID: PersonRecord], mayChange: Bool, isNurse: Bool)? in
            guard let record = try Directory.child(child, in: tx) else { return nil }
            let own = try Directory.children(of: visit.viewer, .seeDiet, at: visit.now, in: tx).map(\.id) + [visit.viewer.personID]
            let diets =
                try own.contains(child)
                ? Diet.forFamily(of: child, on: visit.today, in: tx) : Diet.of([child], on: visit.today, in: tx)[child] ?? []
            func may(_ permission: Permission, _ tx: borrowing Transaction) throws -> Bool {
                try Directory.decide(visit.viewer, permission, about: .child(child), on: visit.today, in: tx) == .allowed
            }
            return (
                record, diets, try Directory.people(Array(Set(diets.map(\.saidBy))), in: tx), try may(.setDiet, tx),
                try may(.confirmDiets, tx)
            )
        }
        guard let (record, all, people, mayChange, isNurse) = read else { throw Problem.notFound }
        let address = "/canteen/children/\(child.text)/diet"
        title = visit.tr("Diet and allergies")
        name = record.name?.given ?? record.pupilCode
        accent = record.accent.rawValue
        self.address = address
        self.mayChange = mayChange && !isWithheld
        withheld = isWithheld ? Self.noConsent(visit) : nil
        diets = all.map { diet in
            let said = visit.format.date(visit.zone.day(of: diet.saidAt), thisYear: visit.today.year)
            return Row(
                what: diet.kind == .allergy ? visit.tr("allergy: %@", diet.what) : visit.tr("diet: %@", diet.what),
                detail: [
                    diet.until.map { visit.tr("until %@", visit.format.date($0, thisYear: visit.today.year)) }, said,
                    people[diet.saidBy]?.name.short,
                ].compactMap(\.self).joined(separator: ", "),
                state: diet.isConfirmed ? .plain(visit.tr("confirmed by the nurse")) : .wait(visit.tr("waits for the nurse")),
                confirmation: isNurse && !diet.isConfirmed ? "\(address)/\(diet.id.text)/confirmation" : nil,
                end: mayChange
                    ? Confirmation(
                        id: "end-\(diet.id.text)", button: visit.tr("It is over"), heading: diet.what,
                        sentence: visit.tr("Kitchen, class and till will read of it no more."), action: "\(address)/\(diet.id.text)/end",
                        decision: visit.tr("It is over")) : nil)
        }
        hasDiets = !diets.isEmpty
        once = typed?["id"] ?? UUID.v7(at: visit.now).text
        let kind = typed?["kind"] ?? Diet.Kind.allergy.rawValue
        fields = [
            .choice(
                "kind", visit.tr("What is it"),
                [
                    .init(Diet.Kind.allergy.rawValue, visit.tr("An allergy: must not eat"), isChosen: kind == Diet.Kind.allergy.rawValue),
                    .init(Diet.Kind.diet.rawValue, visit.tr("A diet: eats otherwise"), isChosen: kind == Diet.Kind.diet.rawValue),
                ]),
            .text(
                "what", visit.tr("Products or diet"), value: typed?["what"] ?? "",
                hint: visit.tr("In words that a cook and a cashier understand: nuts, gluten."),
                wrong: wrong["what"], most: KeepDiet.longest, isRequired: true),
            .day("until", visit.tr("Until when"), value: typed?["until"] ?? "", hint: visit.tr("Empty: for good."), wrong: wrong["until"]),
        ]
    }
}

struct DietForm {
    let database: Database

    func say(_ visit: Visit) async throws -> Answer {
        let child = try visit.uuid("child")
        let form = try await visit.form()
        let what = (form["what"] ?? "").split(whereSeparator: \.isWhitespace).joined(separator: " ")
        let until = form["until"].flatMap { Day($0) }
        var errors = FieldErrors()
        if what.isEmpty || what.count > KeepDiet.longest { errors["what"] = visit.tr("Say what it is, in up to 120 letters.") }
        if let text = form["until"], !text.isEmpty, until.map({ $0 < visit.today }) ?? true {
            errors["until"] = visit.tr("A day that is still to come, or nothing.")
        }
        try errors.throwIfAny()
        guard let kind = form["kind"].flatMap(Diet.Kind.init(rawValue:)) else { throw Problem.badRequest }
        let id = form.newID("diet", of: child, at: visit.now)
        let tooMany = FieldErrors(["what": visit.tr("There are too many already: say in one what belongs together.")])
        try await database.transaction { tx in
            do {
                try keep(child, visit, in: tx).say(id, kind, what, until: until, in: tx, at: visit.now)
            } catch KeepDiet.Refused.tooMany {
                throw tooMany
            } catch KeepDiet.Refused.noConsent {
                throw FieldErrors(["what": DietPage.noConsent(visit)])
            }
        }
        return .seeOther("/canteen/children/\(child.text)/diet")
    }

    func confirm(_ visit: Visit) async throws -> Answer {
        let (child, diet) = (try visit.uuid("child"), try visit.uuid("diet"))
        try await database.transaction { tx in try keep(child, visit, in: tx).confirm(diet, in: tx, at: visit.now) }
        return .seeOther(visit.query("from") == "all" ? "/canteen/diets" : "/canteen/children/\(child.text)/diet")
    }

    func end(_ visit: Visit) async throws -> Answer {
        let (child, diet) = (try visit.uuid("child"), try visit.uuid("diet"))
        try await database.transaction { tx in try keep(child, visit, in: tx).end(diet, in: tx, at: visit.now) }
        return .seeOther("/canteen/children/\(child.text)/diet")
    }

    private func keep(_ child: UUID, _ visit: Visit, in tx: borrowing Transaction) throws -> KeepDiet {
        let isNurse = try Directory.decide(visit.viewer, .confirmDiets, about: .child(child), on: visit.today, in: tx) == .allowed
        return KeepDiet(child: child, by: visit.viewer.personID, isNurse: isNurse)
    }
}
