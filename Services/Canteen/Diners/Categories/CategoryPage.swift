import Directory
import Events
import Foundation
import Kernel
import Lists
import Postgres
import Web

/// The page of one free-meal category: the children and their documents, the rates, and the forms to change them.
struct CategoryPage: Page {
    /// The form of this page that failed validation and is shown again.
    enum Refused: Sendable {
        case category, rate, document, deletion, link
    }

    struct Holder: Encodable, Sendable, Equatable {
        let id: UUID
        let name: String
        let className: String
        let document: String
        let term: String
        /// Why the document pays nothing today, or a warning that it ends soon.
        let state: Tag?
        let address: String
    }

    struct Rate: Encodable, Sendable, Equatable {
        let from: Day
        let words: String
        let isRemovable: Bool
        /// The address of Ledger's count of the charges that its removal touches.
        let touchedByRemoval: String
    }

    struct Giving: Encodable, Sendable {
        let isOpen: Bool
        let child: Field
        let document: Field
        let number: Field
        let from: Field
        let until: Field
        let lists: String
    }

    static let template = "categories/show"
    static let given = Input.identifier("given").optional
    /// The pupil for whom the form of a new document opens.
    static let pupil: Input<UUID?> = Input.identifier("pupil").optional
    let title: String
    let section = "categories"
    let id: UUID
    let back: String
    let summary: String
    let rateToday: String
    let saved: String?
    /// An explanation of how the category pays, in a sentence or two.
    let rule: String
    /// How many children have the category today.
    let children: Int
    /// The children's documents; empty for the accountant, who may not see names (D-05).
    let holders: [Holder]
    /// The form that gives a child the category; nil for a category by grade, and for the accountant.
    let giving: Giving?
    /// A sentence on who may give the category, shown to a user who may not.
    let givers: String?
    let documentsAddress: String
    let rates: [Rate]
    let ratesAddress: String
    let isRateOpen: Bool
    let rate: Field
    let rateFrom: Field
    let rateQuestion: RateQuestion?
    let address: String
    let isCategoryOpen: Bool
    let fields: CategoryFields
    let termsFrom: Field
    let termsQuestion: TermsQuestion?
    let lastDay: Field
    /// The address that deletes the category; nil once the category is in use.
    let deletion: String?
    /// The addresses of Ledger's counts of the charges that a typed document or rate touches.
    let touchedByDocument: String
    let touchedByRate: String
    /// The address that ends the link to the municipality's category; nil for the school's own category.
    let unlinking: String?
    /// The municipality's categories to which this one can be linked.
    let townChoices: [TownChoice]
    let linking: String
    let linkFrom: Field
    let linkQuestion: TermsQuestion?
    /// Whether a link from today under another title would end the category and continue it as a new one.
    let isSplitByLink: Bool
    let isLinkOpen: Bool
    /// Why a link, or a change of a linked category, was refused.
    let townRefusal: String?
}

extension CategoryPage {
    private struct Reading: Sendable {
        let category: MealCategory
        let today: Day
        let documents: [MealEntitlement]
        /// The school's current pupils, by class and surname.
        let pupils: [ChildRecord]
        /// The children who have a document in the category but have left the school.
        let gone: [ChildRecord]
        let isInUse: Bool
        let mayGive: Bool
        let town: TownOffer

        init(_ visit: Visit, in tx: borrowing Transaction) throws {
            let school = try visit.uuid("school")
            guard let category = try MealCategory.one(try visit.uuid("category"), of: school, in: tx) else { throw Problem.notFound }
            self.category = category
            today = try Directory.zone(of: school, in: tx).day(of: visit.now)
            documents = try MealEntitlement.all(in: category.id, in: tx)
            pupils = try Directory.pupils(ofSchool: school, in: tx).filter { !$0.hasLeft }
            let others = Set(documents.map(\.personID)).subtracting(pupils.map(\.id))
            gone = try others.isEmpty ? [] : Directory.children(others.sorted(), in: tx)
            town = try TownOffer(to: school, in: tx)
            isInUse = try SaveCategory.isInUse(category, in: tx)
            mayGive = try Directory.decide(visit.viewer, .giveMealCategories, about: .school(school), on: today, in: tx) == .allowed
        }

        func isOfGrades(_ child: ChildRecord) -> Bool {
            child.className.map { category.isFor(grade: $0.grade, since: today) } ?? false
        }
    }

    init(for visit: Visit, _ database: Database, refused: Refused? = nil, errors: FieldErrors = FieldErrors()) async throws {
        let sent = try await FormRenderer(for: visit, errors: errors)
        let read = try await database.read { try Reading(visit, in: $0) }
        let category = read.category
        let today = read.today
        let school = read.category.schoolID
        func form(_ one: Refused) -> FormRenderer { one == refused ? sent : FormRenderer(for: visit, typed: nil) }
        (title, id, address) = (category.title, category.id, category.address)
        back = Routes.address("/canteen/schools/{school}/categories", school)
        (summary, rateToday) = (category.summary(on: today, visit), category.rateWords(on: today, visit))
        rule = Self.rule(of: category.kind, visit)
        let eligible = read.pupils.filter(read.isOfGrades)
        let holding = Set(read.documents.filter { $0.validFrom <= today && today <= $0.lastDay }.map(\.personID))
        let covered: [ChildRecord] = eligible.filter { category.terms(on: today).grades.contains($0.className?.grade ?? 0) }
        children = category.rate(on: today) == nil ? 0 : covered.count { category.kind == .grade || holding.contains($0.id) }
        holders = read.mayGive ? Self.holders(read, visit) : []
        let given = holders.first { $0.id == visit.query(Self.given) }
        saved = visit.isAsked(.saved) ? visit.tr("Saved") + (given.map { ": \($0.name), \($0.term)" } ?? "") : nil
        documentsAddress = Routes.address("/canteen/schools/{school}/categories/{category}/documents", school, category.id)
        let isGiven = category.kind != .grade
        giving = isGiven && read.mayGive ? Giving(category, among: eligible, on: today, form(.document), isOpen: refused == .document) : nil
        givers = isGiven && !read.mayGive ? visit.tr("The social pedagogue, a deputy head or the director enters who has it.") : nil
        let isLinked: Bool = read.town.isFollowed(by: category.id)
        unlinking = isLinked ? Routes.address("/canteen/schools/{school}/categories/{category}/link/end", school, category.id) : nil
        townChoices = read.town.choices(for: category).map { TownChoice($0, on: today, visit) }
        linking = Routes.address("/canteen/schools/{school}/categories/{category}/link", school, category.id)
        linkFrom = form(.link).field(FollowTown.from, today)
        isLinkOpen = refused == .link
        linkQuestion = refused == .link ? TermsQuestion.asked(in: errors, about: id) : nil
        isSplitByLink = SplitCategory(category, on: today, read.town.placements) != nil
        townRefusal = errors[FollowTown.town]
        rates = category.rates.reversed().map {
            Rate(
                from: $0.from,
                words: category.words(of: $0, on: today, visit),
                isRemovable: category.rates.count > 1 && !isLinked,
                touchedByRemoval: Routes.address(
                    "/ledger/schools/{school}/touched-charges/rate", school, query: ["category": category.id, "removed": $0.from]))
        }
        ratesAddress = Routes.address("/canteen/schools/{school}/categories/{category}/rates", school, category.id)
        touchedByDocument = Routes.address("/ledger/schools/{school}/touched-charges/document", school, query: ["category": category.id])
        touchedByRate = Routes.address("/ledger/schools/{school}/touched-charges/rate", school, query: ["category": category.id])
        isRateOpen = refused == .rate
        rate = form(.rate).field(CategoryForm.rate.amount)
        rateFrom = form(.rate).field(CategoryForm.rate.from, today)
        rateQuestion = CategoryForm.rate.question(in: form(.rate))
        isCategoryOpen = refused == .category || refused == .deletion
        let own = refused == .deletion ? FormRenderer(for: visit, typed: nil, errors: errors) : form(.category)
        fields = CategoryFields(category, on: today, own)
        termsFrom = own.field(CategoryForm.inputs.termsFrom, today)
        termsQuestion = refused == .category ? TermsQuestion.asked(in: errors, about: id) : nil
        lastDay = own.field(CategoryForm.inputs.until, category.validUntil)
        deletion =
            read.isInUse || isLinked ? nil : Routes.address("/canteen/schools/{school}/categories/{category}/deletion", school, category.id)
    }

    private static func rule(of kind: MealCategoryKind, _ visit: Visit) -> String {
        switch kind {
        case .grade: visit.tr("Every pupil of these grades has it without a document, from the day he comes until the day he leaves.")
        case .document: visit.tr("It pays while the document is valid. The kitchen may choose a ration of its own for these children.")
        case .home: visit.tr("It pays for no meal in the canteen: the family gets the rate for each school day as compensation.")
        }
    }

    /// Returns a row per document: those needing attention first, expired ones last, else by class and surname.
    private static func holders(_ read: Reading, _ visit: Visit) -> [Holder] {
        let today = read.today
        let documents = Dictionary(grouping: read.documents, by: \.personID)
        let gone = Set(read.gone.map(\.id))
        let rows = (read.pupils + read.gone).flatMap { child in
            (documents[child.id] ?? []).map { one -> (rank: Int, holder: Holder) in
                let isFollowed = documents[child.id]?.contains { $0.validFrom == one.lastDay + 1 } == true
                let (rank, state): (Int, Tag?) =
                    if one.lastDay < today {
                        (2, .plain(visit.tr("the term is over")))
                    } else if gone.contains(child.id) {
                        (2, .plain(visit.tr("has left the school")))
                    } else if !read.isOfGrades(child) {
                        (0, .alarm(visit.tr("not for this grade")))
                    } else if one.lastDay <= today + MealEntitlement.daysOfWarning, !isFollowed {
                        (0, .wait(visit.tr("ends soon")))
                    } else {
                        (1, nil)
                    }
                let holder = Holder(
                    id: one.id, name: child.listedName,
                    className: gone.contains(child.id) ? "" : child.className?.text ?? "",
                    document: [one.documentKind, one.documentNumber.isEmpty ? "" : "№\u{A0}" + one.documentNumber].filter { !$0.isEmpty }
                        .joined(separator: " "),
                    term: one.term(thisYear: today.year, visit), state: state, address: one.address)
                return (rank, holder)
            }
        }
        return (0...2).flatMap { rank in rows.filter { $0.rank == rank }.map(\.holder) }
    }
}

extension CategoryPage.Giving {
    fileprivate init(_ category: MealCategory, among pupils: [ChildRecord], on today: Day, _ form: FormRenderer, isOpen: Bool) {
        let inputs = DocumentForm.inputs
        // By surname, so that typing its first letters finds him.
        let choices = pupils.sortedByName { NameOrder($0.name, id: $0.id) }
            .map { (value: $0.id, title: "\($0.name?.full ?? $0.pupilCode), \($0.className?.text ?? "")") }
        let asked: UUID? = form.visit.query(CategoryPage.pupil)
        let chosen: UUID? = pupils.first { $0.id == asked }?.id
        self.init(
            isOpen: isOpen || chosen != nil, child: form.field(inputs.child, chosen, among: choices, blank: "—"),
            document: form.field(inputs.kind),
            number: form.field(inputs.number), from: form.field(inputs.from, today), until: form.field(inputs.until),
            lists: Routes.address("/canteen/schools/{school}/category-lists", category.schoolID, query: ["about": category.id]))
    }
}

extension MealEntitlement {
    var address: String { Routes.address("/canteen/schools/{school}/categories/{category}/documents/{document}", schoolID, categoryID, id) }

    fileprivate func term(thisYear: Int, _ visit: Visit) -> String {
        // «С 1 сентября по 31 августа 2027» would read as one year.
        let first = visit.format.date(validFrom, thisYear: validUntil.map { $0.year == thisYear ? thisYear : 0 } ?? thisYear)
        return validUntil.map { visit.tr("from %@ until %@", first, visit.format.date($0, thisYear: thisYear)) }
            ?? visit.tr("from %@, without a term", first)
    }
}
