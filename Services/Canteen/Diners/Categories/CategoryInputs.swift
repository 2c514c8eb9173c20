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
    let termsFrom: Input<Day?> = Input.day(
        "terms-from", .tr("New grades, meals, budget and percentages hold from"),
        hint: .tr("Earlier days and later changes stay. Meals that are charged already go to the accountant's recount.")
    ).within(days: -800...800).optional
    /// `MealTerms.text` of the terms that the page has shown.
    let shownTerms: Input<String?> = Input<String>.line("shown-terms", maximumLength: 200).optional
    let federal: Input<Int?> = Self.percentage("percent-federal", .tr("Federal budget, %"))
    let regional: Input<Int?> = Self.percentage("percent-regional", .tr("Regional budget, %"))
    let municipal: Input<Int?> = Self.percentage("percent-municipal", .tr("Municipal budget, %"))

    var percentages: [Input<Int?>] { [federal, regional, municipal] }

    /// Returns a field that reads hundredths of a percent.
    private static func percentage(_ name: String, _ label: Phrase) -> Input<Int?> {
        Input<String>.line(name, label, maximumLength: 12).assisted(inputMode: "decimal").converted(
            .tr("Enter a number from 0 to 100, with at most two decimals."),
            read: { (text: String) -> Int? in
                let number: String = text.replacing("%", with: "")
                guard !number.contains(where: \.isLetter), let hundredths = Money(number)?.kopecks else { return nil }
                return (0...Int64(BudgetPercentages.whole)).contains(hundredths) ? Int(hundredths) : nil
            }, written: BudgetPercentages.text
        ).optional
    }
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

extension BudgetPercentages {
    /// Returns hundredths of a percent as a number: «86», «86,50».
    static func text(_ hundredths: Int) -> String {
        let rest: Int = hundredths % 100
        return rest == 0 ? "\(hundredths / 100)" : "\(hundredths / 100),\(rest / 10)\(rest % 10)"
    }
}

extension MealTerms {
    /// Returns a one-line description: «1–4 классы · всем ученикам · завтрак · федеральный бюджет».
    func summary(of kind: MealCategoryKind?, _ visit: Visit) -> String { phrases(of: kind, visit).joined(separator: " · ") }

    /// Returns one phrase for each of the terms.
    func phrases(of kind: MealCategoryKind?, _ visit: Visit) -> [String] {
        let who: String = grades.count == 1 ? visit.tr("grade %@", gradeFrom) : visit.tr("grades %@–%@", gradeFrom, gradeTo)
        let what: String = mealKinds.map { visit.tr($0.title).lowercased() }.joined(separator: ", ")
        let shares: String? = percentages.map { stated in
            let named: [String] = zip(MealBudget.allCases, stated.all).filter { $1 > 0 }
                .map { "\($0.phrase.text(for: visit)) \(BudgetPercentages.text($1))\u{A0}%" }
            return visit.tr("shares in reports: %@", named.joined(separator: ", "))
        }
        return [who, kind?.phrase.text(for: visit) ?? "", what, budget.phrase.text(for: visit), shares ?? ""].filter { !$0.isEmpty }
    }
}

extension MealCategory {
    /// Returns the terms of a day in one line.
    func summary(on day: Day, _ visit: Visit) -> String { terms(on: day).summary(of: kind, visit) }

    /// Returns a rate as text, «90 ₽ в день с 1 января», with its terms if the rates differ in them.
    func words(of rate: MealRate, on today: Day, _ visit: Visit) -> String {
        let sum: String = visit.tr("%@ a day from %@", visit.format.money(rate.amount), visit.format.date(rate.from, thisYear: today.year))
        if let validUntil, validUntil < rate.from { return sum + " · " + visit.tr("does not hold: the category ends earlier") }
        return rates.allSatisfy { $0.terms == rate.terms } ? sum : sum + " · " + terms(on: rate.from).summary(of: nil, visit)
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
    let percentages: [Field]
    let arePercentagesOpen: Bool
    let shownTerms: String

    /// - Parameter today: the day whose terms the fields show.
    init(_ category: MealCategory?, on today: Day, _ form: FormRenderer) {
        let inputs = CategoryForm.inputs
        let terms: MealTerms = category?.terms(on: today) ?? MealTerms(grades: 1...11, meals: [MealKind.lunch.rawValue], budget: .regional)
        let ticked = form.reader.map { $0[inputs.meals] ?? [] } ?? terms.mealKinds
        shownTerms = terms.text
        name = form.field(inputs.title, category?.title)
        gradeFrom = form.field(inputs.gradeFrom, terms.gradeFrom)
        gradeTo = form.field(inputs.gradeTo, terms.gradeTo)
        meals =
            category?.kind == .home
            ? [] : MealKind.allCases.map { Meal(value: $0.rawValue, title: form.visit.tr($0.title), isTicked: ticked.contains($0)) }
        mealsWrong = form.errors[inputs.meals]
        budget = form.field(inputs.budget, terms.budget)
        let stated: [(Input<Int?>, Int?)] = inputs.percentages.enumerated().map { ($1, terms.percentages?.all[$0]) }
        percentages = category?.kind == .home ? [] : stated.map { form.field($0, $1) }
        arePercentagesOpen = stated.contains { !form.text($0, $1).isEmpty }
    }
}
