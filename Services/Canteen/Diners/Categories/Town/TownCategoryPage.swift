import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The page of one category of a municipality: its rates, the schools that lack it, and the forms to change it (CT-5).
struct TownCategoryPage: Page {
    struct Rate: Encodable, Sendable, Equatable {
        let from: Day
        let words: String
        let isRemovable: Bool
    }

    static let template = "categories/town-show"
    let title: String
    let section = "department-categories"
    let id: UUID
    let back: String
    let summary: String
    let rateToday: String
    let saved: String?
    /// In how many of the municipality's schools the category holds.
    let schools: Tag
    /// The names of the other schools.
    let lacking: [String]
    /// Names the schools that have linked a category of their own.
    let linked: String?
    /// Names the schools that have the category as a new one.
    let copied: String?
    let rates: [Rate]
    let ratesAddress: String
    let rate: Field
    let rateFrom: Field
    let rateQuestion: RateQuestion?
    let address: String
    let isCategoryOpen: Bool
    let fields: CategoryFields
    let termsFrom: Field
    let termsQuestion: TermsQuestion?
    let lastDay: Field
    let deletion: String
}

extension TownCategoryPage {
    init(for visit: Visit, _ database: Database, refused: CategoryPage.Refused? = nil, errors: FieldErrors = FieldErrors()) async throws {
        let sent = try await FormRenderer(for: visit, errors: errors)
        let municipality: UUID = try visit.uuid("municipality")
        let asked: UUID = try visit.uuid("category")
        let read: TownStanding = try await database.read { try TownStanding(of: municipality, visit, in: $0) }
        guard let town = read.categories.first(where: { $0.id == asked }) else { throw Problem.notFound }
        let terms: MealCategory = town.terms
        title = terms.title
        id = asked
        address = town.address
        back = Routes.address("/canteen/municipalities/{municipality}/categories", municipality)
        summary = terms.summary(on: read.today, visit)
        rateToday = terms.rateWords(on: read.today, visit)
        saved = visit.isAsked(.saved) ? visit.tr("Saved") : nil
        schools = read.reach(of: town, visit)
        lacking = read.lacking(town)
        let linkers: String = read.following(town, byCopy: false).joined(separator: ", ")
        let copiers: String = read.following(town, byCopy: true).joined(separator: ", ")
        linked = linkers.isEmpty ? nil : visit.tr("Linked a category of their own, with its children's documents: %@.", linkers)
        copied = copiers.isEmpty ? nil : visit.tr("Have it as a new category: %@.", copiers)
        rates = terms.rates.reversed().map {
            Rate(from: $0.from, words: terms.words(of: $0, on: read.today, visit), isRemovable: terms.rates.count > 1)
        }
        ratesAddress = Routes.address("/canteen/municipalities/{municipality}/categories/{category}/rates", municipality, asked)
        rate = sent.ifSent(refused == .rate).field(CategoryForm.rate.amount)
        rateFrom = sent.ifSent(refused == .rate).field(CategoryForm.rate.from, read.today)
        rateQuestion = CategoryForm.rate.question(in: sent.ifSent(refused == .rate))
        isCategoryOpen = refused == .category || refused == .deletion
        let own: FormRenderer =
            refused == .deletion ? FormRenderer(for: visit, typed: nil, errors: errors) : sent.ifSent(refused == .category)
        fields = CategoryFields(terms, on: read.today, own)
        termsFrom = own.field(CategoryForm.inputs.termsFrom, read.today)
        termsQuestion = TermsQuestion.asked(in: errors, about: asked)
        lastDay = own.field(CategoryForm.inputs.until, terms.validUntil)
        deletion = Routes.address("/canteen/municipalities/{municipality}/categories/{category}/deletion", municipality, asked)
    }
}
