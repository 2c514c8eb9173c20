import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Makes, changes and deletes a category, and sets its rates.
struct CategoryForm {
    /// What a sent form does to a category.
    typealias Edit = @Sendable (inout MealCategory) throws -> Void

    static let inputs = CategoryInputs()
    static let rate = RateInputs()
    private static let common: any Inputs = inputs.title.and(
        inputs.gradeFrom, inputs.gradeTo, inputs.meals, inputs.budget, inputs.federal, inputs.regional, inputs.municipal)
    static let making: any Inputs = common.and(inputs.token, inputs.kind, rate.amount, rate.from)
    static let changing: any Inputs = common.and(inputs.termsFrom, inputs.shownTerms, inputs.until, TermsQuestion.confirmed)
    let database: Database
    let outbox: Outbox

    func make(_ visit: Visit) async throws -> Answer {
        let school = try visit.uuid("school")
        let reader = try await visit.formReader()
        let category: MealCategory = try Self.made(reader, of: school, visit)
        try await database.transaction { tx in
            try MealCategory.lock(school, in: tx)
            // Sent again, it leaves alone what has become of the category since.
            let isEdited: SQL = "select true from meal_category where id = \(category.id) and version > 1"
            guard try tx.first(isEdited, as: Bool.self) == nil else { return }
            var known: MealCategory? = try MealCategory.one(category.id, of: school, in: tx)
            known?.version = category.version
            if try visit.isRepeat(of: known, by: category, beside: Self.inputs.title.name) { return }
            try save(category, visit, in: tx)
            try FormTokens.note(reader.form, made: category.id, as: "category", visit, in: tx)
        }
        return .seeOther(category.address)
    }

    func change(_ visit: Visit) async throws -> Answer { try await update(visit, Self.editOfTerms(visit)) }

    func setRate(_ visit: Visit) async throws -> Answer { try await update(visit, Self.editOfRates(visit)) }

    /// Reads a new category of a school or a municipality.
    static func made(_ reader: FormReader, of owner: UUID, _ visit: Visit) throws -> MealCategory {
        let (title, kind, first, last, ticked, budget, amount, from) = try reader.read(
            inputs.title, inputs.kind, inputs.gradeFrom, inputs.gradeTo, inputs.meals, inputs.budget, rate.amount, rate.from)
        var category: MealCategory = MealCategory(
            id: reader.form.newID("meal category", of: owner, token: inputs.token.name, at: visit.now), schoolID: owner, title: title,
            kind: kind, grades: try grades(first, last, visit), meals: try meals(ticked, of: kind, visit), budget: budget,
            rates: [MealRate(from: from, amount: amount)])
        category.rates[0].terms?.percentages = try percentages(in: reader, of: kind, visit)
        return category
    }

    /// Changes the title and the last day, and the terms from the form's day or else from today.
    ///
    /// A page shows today's terms, which may not be that day's, so only the parts that its user has edited are changed. If he has edited
    /// none, all hold from that day. The page asks first in that case, and when the day is past.
    /// A form that lacks the fields of the percentages leaves them alone.
    static func editOfTerms(_ visit: Visit) async throws -> Edit {
        let reader: FormReader = try await visit.formReader()
        let (title, first, last, ticked, budget, from, until) = try reader.read(
            inputs.title, inputs.gradeFrom, inputs.gradeTo, inputs.meals, inputs.budget, inputs.termsFrom, inputs.until)
        let grades = try Self.grades(first, last, visit)
        let day: Day = from ?? visit.today
        let isStated: Bool = inputs.percentages.contains { reader.has($0) }
        let (shown, answer) = try reader.read(inputs.shownTerms, TermsQuestion.confirmed)
        return { category in
            let sent: MealTerms = try MealTerms(
                grades: grades, meals: Self.meals(ticked, of: category.kind, visit).map(\.rawValue), budget: budget,
                percentages: Self.percentages(in: reader, of: category.kind, visit))
            let edited: [MealTerms.Part] = sent.parts(differingFrom: shown ?? "")
            let parts: [MealTerms.Part] = (edited.isEmpty ? MealTerms.Part.allCases : edited).filter { isStated || $0 != .percentages }
            let before: MealCategory = category
            category.change(parts, to: sent, from: day)
            let isChanged: Bool = category.rates != before.rates
            if isChanged, let until, until < day {
                throw FieldErrors(inputs.termsFrom, visit.tr("The category ends before this day. Change this day or its last day."))
            }
            if shown != nil, !isChanged, !edited.isEmpty, day < visit.today {
                throw FieldErrors(
                    inputs.termsFrom, visit.tr("These terms already hold on this day. To undo a later change, enter its first day."))
            }
            if shown != nil, day < visit.today || edited.isEmpty {
                try TermsQuestion.ask(from: before, to: category, answer: answer, visit)
            }
            (category.title, category.validUntil) = (title, until)
        }
    }

    /// Adds or removes a daily rate; a new rate replaces one with the same first day.
    ///
    /// A rate that differs from the last by more than half is saved only when the form comes again with its sum confirmed.
    static func editOfRates(_ visit: Visit) async throws -> Edit {
        let reader = try await visit.formReader()
        if let removed = reader[rate.removed] { return { $0.rates.removeAll { $0.from == removed } } }
        let (amount, from) = try reader.read(rate.amount, rate.from)
        let isConfirmed: Bool = reader[rate.confirmed] == amount
        return { category in
            let last: Money = (category.rates.rate(on: from) ?? category.rates.first)?.amount ?? amount
            guard isConfirmed || (max(amount, last) - min(amount, last)) * 2 <= last else {
                let question: String = visit.tr(
                    "Not saved yet: %@ differs from the last rate, %@, by more than half. If it is right, press «Set the rate» again.",
                    visit.format.money(amount), visit.format.money(last))
                throw FieldErrors(rate.confirmed, question)
            }
            category.rates.setAmount(amount, from: from)
        }
    }

    func delete(_ visit: Visit) async throws -> Answer {
        _ = try await update(visit) { $0.isDeleted = true }
        return .seeOther(Routes.address("/canteen/schools/{school}/categories", try visit.uuid("school")))
    }

    private func update(_ visit: Visit, _ change: @escaping Edit) async throws -> Answer {
        let school = try visit.uuid("school")
        let id = try visit.uuid("category")
        let saved: UUID = try await database.transaction { tx in
            try MealCategory.lock(school, in: tx)
            guard var category = try MealCategory.one(id, of: school, in: tx) else { throw Problem.notFound }
            let offer: TownOffer = try TownOffer(to: school, in: tx)
            guard !offer.isFollowed(by: id) else {
                throw FieldErrors(FollowTown.town, visit.tr("Not saved: the municipality sets this category and its rates."))
            }
            // A link may be left from a municipality that the school has left.
            try TownLink.remove(of: id, in: tx)
            let before: MealCategory = category
            try change(&category)
            let next: UUID = SplitCategory.continuation(of: id)
            let continued: MealCategory? = category.title == before.title ? nil : try MealCategory.one(next, of: school, in: tx)
            if continued?.title == category.title { return next }
            if continued == nil, let split = try SplitCategory(renaming: before, to: category, on: visit.today, offer.placements, in: tx) {
                do {
                    try split.run(by: visit.viewer.personID, in: tx, outbox)
                } catch let refused as SaveCategory.Refused {
                    throw Self.errors(refused, ratesChanged: false, visit)
                }
                return next
            }
            try save(category, ratesChanged: category.rates.first?.from != before.rates.first?.from, visit, in: tx)
            return id
        }
        return .seeOther(Routes.address("/canteen/schools/{school}/categories/{category}", school, saved, query: ["saved": "1"]))
    }

    private func save(_ category: MealCategory, ratesChanged: Bool = false, _ visit: Visit, in tx: borrowing Transaction) throws {
        do {
            try SaveCategory(category: category).run(in: tx, outbox: outbox)
        } catch let refused as SaveCategory.Refused {
            throw Self.errors(refused, ratesChanged: ratesChanged, visit)
        }
    }

    static func errors(_ refused: SaveCategory.Refused, ratesChanged: Bool, _ visit: Visit) -> FieldErrors {
        switch refused {
        case .titleTaken: FieldErrors(inputs.title, visit.tr("The school has a category of this title."))
        case .noRate: FieldErrors(rate.amount, visit.tr("A category needs at least one rate."))
        case .endsBeforeItBegins:
            FieldErrors([ratesChanged ? rate.from.name : inputs.until.name: visit.tr("The last day is before the first.")])
        case .isInUse: FieldErrors(inputs.until, visit.tr("The category is in use and cannot be deleted: give it a last day."))
        }
    }

    private static func grades(_ first: Int, _ last: Int, _ visit: Visit) throws -> ClosedRange<Int> {
        guard first <= last else { throw FieldErrors(inputs.gradeTo, visit.tr("The last grade is below the first.")) }
        return first...last
    }

    private static func percentages(in reader: FormReader, of kind: MealCategoryKind, _ visit: Visit) throws -> BudgetPercentages? {
        let (federal, regional, municipal) = try reader.read(inputs.federal, inputs.regional, inputs.municipal)
        guard kind != .home, federal ?? regional ?? municipal != nil else { return nil }
        let stated: BudgetPercentages = BudgetPercentages(federal: federal ?? 0, regional: regional ?? 0, municipal: municipal ?? 0)
        let sum: Int = stated.all.reduce(0, +)
        guard sum == BudgetPercentages.whole else {
            throw FieldErrors(inputs.federal, visit.tr("The percentages add up to %@, and not to 100.", BudgetPercentages.text(sum)))
        }
        return stated
    }

    private static func meals(_ ticked: [MealKind], of kind: MealCategoryKind, _ visit: Visit) throws -> [MealKind] {
        guard kind != .home else { return [] }
        guard !ticked.isEmpty else { throw FieldErrors(inputs.meals, visit.tr("Tick at least one meal.")) }
        return MealKind.allCases.filter(ticked.contains)
    }
}
