import Directory
import Events
import Foundation
import Kernel
import Lists
import Postgres
import Web

/// A school's categories of free meals, with the form for a new one.
struct CategoriesPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let id: UUID
        let title: String
        let address: String
        let summary: String
        let rate: String
        let childrenText: String
        /// How many documents end soon without a next one.
        let ending: Tag?
        /// Whether the municipality sets the category and its rates.
        let isOfTown: Bool
    }

    static let template = "categories/index"
    let title: String
    let section = "categories"
    /// The way to Ledger's subsidies, which are one place of the menu with this page.
    let tabs: LinkRow?
    let categories: [Row]
    /// The municipality's categories that do not hold at this school yet.
    let townChoices: [TownChoice]
    let taking: String
    let linkFrom: Field
    /// Why a municipality's category was not added, or an offered document not confirmed.
    let townRefusal: String?
    /// The documents that pupils have brought from other schools of the municipality; empty for a reader who gives no categories.
    let offeredDocuments: [OfferedDocument.Row]
    let confirming: String
    let isSaved: Bool
    /// The address for importing a list of children; nil while no category needs documents, and for the accountant.
    let lists: String?
    /// The address of the opening balances; nil for all but the heads.
    let openingBalances: String?
    let address: String
    let token: UUID
    let isFormOpen: Bool
    let fields: CategoryFields
    let kind: Field
    let rate: Field
    let rateFrom: Field
}

extension CategoriesPage {
    private struct Reading: Sendable {
        let school: SchoolRecord
        let categories: [MealCategory]
        let counts: [(category: UUID, children: Int, ending: Int)]
        let town: TownOffer
        let mayGive: Bool
        let mayLoadBalances: Bool
        var offered: [OfferedDocument.Row] = []
    }

    /// - Parameter school: nil for the request's school.
    init(for visit: Visit, school: UUID?, _ database: Database, errors: FieldErrors = FieldErrors()) async throws {
        townRefusal = errors[FollowTown.town] ?? errors[OfferedDocumentForm.document]
        let sent: FormRenderer = try await FormRenderer(for: visit, errors: errors)
        let isTaking: Bool = sent.reader?.has(FollowTown.town) == true
        let form: FormRenderer = sent.ifSent(townRefusal == nil && !isTaking)
        let read = try await database.read { tx in
            let schools = try Directory.schools(of: visit.viewer.at(nil), .keepMealCategories, in: tx)
            let chosen: SchoolRecord = try schools.first { $0.id == school } ?? visit.school(among: schools)
            let today = chosen.zone.day(of: visit.now)
            let counts = try tx.rows(
                """
                select e.category_id, count(*), count(*) filter (
                    where d.valid_until <= \(today + MealEntitlement.daysOfWarning) and not d.is_stopped and not exists (
                        select from meal_entitlement later
                        where later.person_id = d.person_id and later.category_id = d.category_id and not later.ended
                            and later.valid_from = d.valid_until + 1))
                from entitled e left join lateral (select * from meal_entitlement own where own.id = e.entitlement_id offset 0) d on true
                where e.school_id = \(chosen.id) and \(today) between e.from_on and e.until_on group by e.category_id
                """, as: UUID.self, Int.self, Int.self)
            var reading: Reading = try Reading(
                school: chosen, categories: MealCategory.all(of: chosen.id, in: tx), counts: counts,
                town: TownOffer(to: chosen.id, in: tx),
                mayGive: Directory.decide(visit.viewer, .giveMealCategories, about: .school(chosen.id), on: today, in: tx) == .allowed,
                mayLoadBalances: Directory.decide(visit.viewer, .loadOpeningBalances, about: .school(chosen.id), on: today, in: tx)
                    == .allowed)
            if reading.mayGive, !reading.town.links.isEmpty {
                reading.offered = try OfferedDocument.rows(of: OfferedDocument.all(to: chosen, on: today, in: tx), visit, in: tx)
            }
            return reading
        }
        let today = read.school.zone.day(of: visit.now)
        title = visit.tr("Free meals")
        tabs = visit.tabs(around: "categories")
        categories = read.categories.map { category in
            let count = read.counts.first { $0.category == category.id }
            let children = count?.children ?? 0
            let ending = count?.ending ?? 0
            return Row(
                id: category.id, title: category.title, address: category.address, summary: category.summary(on: today, visit),
                rate: category.rateWords(on: today, visit),
                childrenText: visit.trn(children, "%d child", "%d children"),
                ending: ending == 0 ? nil : .wait(visit.tr("documents that end soon: %@", ending)),
                isOfTown: read.town.isFollowed(by: category.id))
        }
        townChoices = read.town.waiting(on: today).map { TownChoice($0, on: today, visit) }
        taking = Routes.address("/canteen/schools/{school}/town-categories", read.school.id)
        linkFrom = sent.ifSent(isTaking).field(FollowTown.from, today)
        offeredDocuments = read.offered
        confirming = Routes.address("/canteen/schools/{school}/offered-documents", read.school.id)
        isSaved = visit.isAsked(.saved)
        lists = read.mayGive && read.categories.contains { $0.kind != .grade } ? ListDoor.categories.address(of: read.school.id) : nil
        openingBalances = read.mayLoadBalances ? Routes.address("/canteen/schools/{school}/opening-balances", read.school.id) : nil
        address = Routes.address("/canteen/schools/{school}/categories", read.school.id)
        token = .v7(at: visit.now)
        isFormOpen = form.typed != nil || (categories.isEmpty && townChoices.isEmpty)
        // A school begins with what the law gives every pupil of the primary school (SM-1).
        let first = MealCategory(
            id: token, schoolID: read.school.id, title: visit.tr("Hot meals in grades 1 to 4"), kind: .grade, grades: 1...4,
            meals: [.breakfast, .lunch], budget: .federal, rates: [])
        fields = CategoryFields(categories.isEmpty ? first : nil, on: today, form)
        kind = form.field(CategoryForm.inputs.kind, categories.isEmpty ? .grade : .document)
        rate = form.field(CategoryForm.rate.amount)
        rateFrom = form.field(CategoryForm.rate.from, today)
    }
}
