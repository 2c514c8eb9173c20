import Events
import Foundation
import Kernel
import Web

/// The fields of a category.
struct CategoryInputs: Inputs {
    let token = Input.identifier("id").optional
    let title = Input.line(
        "title", .tr("Title of the category"), maximumLength: 100, hint: .tr("Families read it, and it stands in reports."))
    let kind = Input.choice("kind", .tr("Who has it"), of: MealCategoryKind.allCases) { $0.phrase }
    let gradeFrom = Input.whole("grade-from", .tr("From grade"), in: 1...11)
    let gradeTo = Input.whole("grade-to", .tr("To grade"), in: 1...11)
    let meals = Input.choice("meal", of: MealKind.allCases).many
    let budget = Input.choice("budget", .tr("Whose budget"), of: MealBudget.allCases) { $0.phrase }
    let until = Input.day("last-day", .tr("Last day of the category"), hint: .tr("Empty: no end is set.")).within(days: -400...4000)
        .optional
}

/// The fields of a daily rate.
struct RateInputs: Inputs {
    let amount = Input.sum(
        "rate", .tr("Rate for a day"), upTo: Money(roubles: 5000), hint: .tr("For all meals of a child's day together."))
    let from = Input.day("rate-from", .tr("The rate holds from")).within(days: -800...800)
    /// The button that removes a rate; its value is the rate's first day.
    let removed = Input.day("remove")
    /// The sum that the user has confirmed, for a rate that differs much from the last one.
    let confirmed: Input<Money> = Input<Money>.sum("confirmed", upTo: Money(roubles: 5000))

    /// Returns the question with which a form came back; nil if it has none.
    func question(in form: FormRenderer) -> RateQuestion? {
        form.errors[confirmed].map { RateQuestion(text: $0, sum: form.text(amount)) }
    }
}

/// The question about a rate that differs much from the last one, with the sum that a second press confirms.
struct RateQuestion: Encodable, Sendable {
    let text: String
    let sum: String
}

/// The fields of a child's document.
struct DocumentInputs: Inputs {
    static let longestKind = 120
    static let longestNumber = 60
    /// How far from today a document's days may lie.
    static let days = -7000...7000

    let child = Input.identifier("child", .tr("Pupil"))
    let kind = Input.line("document", .tr("Document"), maximumLength: longestKind, hint: .tr("A certificate, a conclusion, an order."))
    let number = Input.line("number", .tr("Its number"), maximumLength: longestNumber).or("")
    let from = Input.day("from", .tr("First day of free meals")).within(days: days)
    let until = Input.day(
        "until", .tr("Last day of free meals"), hint: .tr("Empty: without a term. The family is told two weeks before.")
    ).within(days: days).optional
}

extension MealCategoryKind {
    fileprivate var phrase: Phrase {
        switch self {
        case .grade: .tr("every pupil of these grades")
        case .document: .tr("by a document")
        case .home: .tr("taught at home: compensation")
        }
    }
}

extension MealBudget {
    fileprivate var phrase: Phrase {
        switch self {
        case .federal: .tr("federal budget")
        case .regional: .tr("regional budget")
        case .municipal: .tr("municipal budget")
        }
    }
}

extension MealRate {
    /// Returns the rate as text: «90 ₽ в день с 1 января».
    func words(on today: Day, _ visit: Visit) -> String {
        visit.tr("%@ a day from %@", visit.format.money(amount), visit.format.date(from, thisYear: today.year))
    }
}

extension MealCategory {
    /// Returns a one-line description: «1–4 классы · всем ученикам · завтрак · федеральный бюджет».
    func summary(_ visit: Visit) -> String {
        let who =
            grades.count == 1 ? visit.tr("grade %@", grades.lowerBound) : visit.tr("grades %@–%@", grades.lowerBound, grades.upperBound)
        let what = meals.map { visit.tr($0.title).lowercased() }.joined(separator: ", ")
        return [who, kind.phrase.text(for: visit), what, budget.phrase.text(for: visit)].filter { !$0.isEmpty }.joined(separator: " · ")
    }

    /// Returns today's rate as text («71,09 ₽ в день»), or why the category pays nothing today.
    func rateWords(on today: Day, _ visit: Visit) -> String {
        if let rate = rate(on: today) { return visit.tr("%@ a day", visit.format.money(rate)) }
        if let validUntil, validUntil < today { return visit.tr("ended with %@", visit.format.date(validUntil, thisYear: today.year)) }
        return rates.first.map { visit.tr("begins on %@", visit.format.date($0.from, thisYear: today.year)) } ?? ""
    }

    var address: String { Routes.address("/canteen/schools/{school}/categories/{category}", schoolID, id) }
}

/// The fields of a category as its two forms draw them.
struct CategoryFields: Encodable, Sendable {
    struct Meal: Encodable, Sendable {
        let value: String
        let title: String
        let isTicked: Bool
    }

    let name: Field
    let gradeFrom: Field
    let gradeTo: Field
    /// The checkboxes of meals; empty in a category for children taught at home.
    let meals: [Meal]
    let mealsWrong: String?
    let budget: Field

    init(_ category: MealCategory?, _ form: FormRenderer) {
        let inputs = CategoryForm.inputs
        let ticked = form.reader.map { $0[inputs.meals] ?? [] } ?? category?.meals ?? [.lunch]
        name = form.field(inputs.title, category?.title)
        gradeFrom = form.field(inputs.gradeFrom, category?.grades.lowerBound ?? 1)
        gradeTo = form.field(inputs.gradeTo, category?.grades.upperBound ?? 11)
        meals =
            category?.kind == .home
            ? [] : MealKind.allCases.map { Meal(value: $0.rawValue, title: form.visit.tr($0.title), isTicked: ticked.contains($0)) }
        mealsWrong = form.errors[inputs.meals]
        budget = form.field(inputs.budget, category?.budget ?? .regional)
    }
}
