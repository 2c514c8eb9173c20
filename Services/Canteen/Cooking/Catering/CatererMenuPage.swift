import Directory
import Foundation
import Kernel
import Lists
import Postgres
import Web

/// A caterer's week, whose days he publishes for all his schools, and his price list (CT-7).
struct CatererMenuPage: Page {
    struct DayRow: Encodable, Sendable {
        let date: String
        let title: String
        let meals: [CyclePage.Meal]
        let state: String
        /// Names the schools that have their own version of the day.
        let changed: String?
        /// Asks to publish the day again, because the cycle differs from what some schools have.
        let outdated: String?
        /// Names the schools and grades for which the published menu has no ration.
        let withoutRation: String?
        let lacksPrice: Bool
        let canPublish: Bool
        /// Whether the meals are the caterer's own for this day, and not those of his cycle.
        let isOffCycle: Bool
        /// The page on which a dish of the day is changed; nil unless the day can be published.
        let changeAddress: String?
    }

    /// The week of the cycle to publish; if empty, the one that falls on the day.
    static let week: Input<Int?> = MenuWeekForm.filling.week
    static let query: any Inputs = CanteenInputs.day.and(week, KitchenPage.changed, KitchenInputs.product)
    static let template = "catering/menu"
    let title: String
    let section = "caterer-menu"
    let caterer: String
    let weeks: Pager
    let cycleWeeks: LinkRow?
    let cycleWeek: Int?
    let monday: String
    let canPublishWeek: Bool
    let report: PublicationReport?
    let alarm: String?
    /// Empty while the caterer has no cyclic menu.
    let days: [DayRow]
    let noCycle: StateBlock
    let products: [KitchenPage.Row]
    let count: Int
    let fields: [Field]
    let label: LabelFields
    let ration: Field
    let list: Field
    let isListOpen: Bool
    let isFormOpen: Bool
    let isUploadOpen: Bool
}

extension CatererMenuPage {
    private struct Reading: Sendable {
        let caterer: UUID
        let monday: Day
        let plan: CatererPlan
        let schools: [SchoolRecord]
        let written: CateredDays
        let served: [UUID: [Day: [MenuOfDay.Served]]]
        /// The schools that have no meals, by day, as far as `CountPortions` has looked ahead.
        let resting: [Day: [UUID]]
        let products: [Product]
        /// By school: what decides the ration of each class.
        let classes: [UUID: [ClassRation]]

        init(around day: Day?, cycleWeek: Int?, changed: UUID?, _ visit: Visit, in tx: borrowing Transaction) throws {
            if let named: UUID = MenuOwner(of: visit).caterer {
                caterer = named
            } else {
                caterer = try visit.school(.runCatering, in: tx).id
            }
            // From Saturday on, the coming week is the one to publish.
            monday = try (day ?? Directory.zone(of: caterer, in: tx).day(of: visit.now) + 2).monday
            plan = try CatererPlan(of: caterer, around: monday, cycleWeek: cycleWeek, in: tx)
            schools = try Directory.schools(ofCaterer: caterer, in: tx)
            written = try CateredDays(of: caterer, at: schools.map(\.id), from: monday, through: monday + 6, in: tx)
            served = try MenuOfDay.served(schools: schools.map(\.id), from: monday, until: monday + 6, in: tx)
            let daysOff: [(Day, UUID)] = try tx.rows(
                """
                select day, school_id from portion_day
                where school_id = any(\(schools.map(\.id))) and day between \(monday) and \(monday + 6) and state = 'dayOff'
                    and counted_at >= \(visit.now - PortionDay.maximumAge)
                """, as: Day.self, UUID.self)
            resting = Dictionary(grouping: daysOff) { $0.0 }.mapValues { $0.map { $0.1 } }
            products = try Product.all(of: caterer, and: changed, in: tx)
            classes = try ClassRation.all(at: schools.map(\.id), from: monday, in: tx)
        }

        /// Returns «Школа № 7 (5-е, 7-е классы)» if the school's menu of a day has no ration for some of its classes.
        private func gradesWithoutRation(at school: SchoolRecord, on day: Day, _ visit: Visit) -> String? {
            let menu: [MenuOfDay.Served] = served[school.id]?[day] ?? []
            let lacking: Set<Eater> = Set((classes[school.id] ?? []).map { $0.eater(on: day) }).filter { $0.meals(of: menu).isEmpty }
            let grades: [String] = Set(lacking.compactMap(\.grade)).sorted().map { visit.tr("year %@", "\($0)") }
            return grades.isEmpty ? nil : visit.tr("%@ (classes of %@)", school.name, grades.joined(separator: ", "))
        }

        func address(_ day: Day, week: Int? = nil) -> String {
            Routes.address("/canteen/caterers/{caterer}/menu", caterer, query: ["day": day, "week": week])
        }

        /// Whether a school's day has these meals, whichever way it spells their rations.
        private func has(_ meals: [PublishedMeal], at school: UUID, on day: Day) -> Bool {
            let own: [PublishedMeal] = (served[school]?[day] ?? []).map(\.meal)
            return own == meals.spelled(like: own.map(\.ration))
        }

        func row(of day: Day, _ visit: Visit) -> DayRow {
            let meals: [DraftMeal] = plan.meals(on: day)
            let admitting: [SchoolRecord] = schools.filter { $0.takesMenu(of: caterer, on: day) }
            let feeding: [SchoolRecord] = admitting.filter { resting[day]?.contains($0.id) != true }
            let published: Int = feeding.count { written.author(at: $0, on: day) == .caterer }
            let changed: [String] = feeding.filter { written.author(at: $0, on: day) == .school }.map(\.name)
            let isComing: Bool = feeding.contains { day >= $0.zone.day(of: visit.now) }
            let lacksPrice: Bool = meals.contains { !$0.flaws.isEmpty }
            let canPublish: Bool = isComing && !meals.isEmpty && !lacksPrice
            let planned: [PublishedMeal] = meals.compactMap(\.served)
            let isOutdated: Bool = feeding.contains { written.author(at: $0, on: day) == .caterer && !has(planned, at: $0.id, on: day) }
            let supplied: [SchoolRecord] = feeding.filter { isComing && written.author(at: $0, on: day) == .caterer }
            let lacking: [String] = supplied.compactMap { gradesWithoutRation(at: $0, on: day, visit) }
            return DayRow(
                date: day.iso, title: visit.format.longDate(day), meals: meals.map { CyclePage.Meal($0, withRation: true, visit) },
                state: admitting.isEmpty
                    ? visit.tr("No school admits you on this day.")
                    : feeding.isEmpty
                        ? visit.tr("Your schools have no meals on this day.")
                        : visit.tr("Schools with your menu: %@ of %@.", published, feeding.count),
                changed: changed.isEmpty ? nil : PublishCateredDays.Outcome.changedBySchool.line(naming: changed, visit),
                outdated: canPublish && isOutdated ? visit.tr("These dishes differ from the published ones. Publish the day again.") : nil,
                withoutRation: lacking.isEmpty
                    ? nil
                    : visit.tr("Your menu has no ration for some classes, so they cannot order: %@.", lacking.joined(separator: "; ")),
                lacksPrice: lacksPrice, canPublish: canPublish, isOffCycle: plan.isChanged(day),
                changeAddress: canPublish ? CatererDayPage.address(of: caterer, day, week: plan.cycleWeek) : nil)
        }

        func row(of product: Product, isChanged: Bool, _ visit: Visit) -> KitchenPage.Row {
            KitchenPage.Row(
                name: product.name, group: product.group, price: visit.format.money(product.price),
                allergens: product.label.contents(visit), unchecked: product.label.flaw(visit),
                changeAddress: Routes.address("/canteen/caterers/{caterer}/menu", caterer, query: ["product": product.id], fragment: "new"),
                endAddress: Routes.address("/canteen/caterers/{caterer}/products/{product}/end", caterer, product.id),
                returnAddress: Routes.address("/canteen/caterers/{caterer}/products/{product}/return", caterer, product.id),
                isChanged: isChanged, isEnded: product.isEnded)
        }
    }

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil, report: PublicationReport? = nil) async throws {
        let form: FormRenderer = try await FormRenderer(for: visit, errors: errors)
        // A publication answers with the week of its day.
        let asked: FormReader = report == nil ? form.reader ?? visit.queryReader : try await visit.formReader()
        let day: Day? = asked[CanteenInputs.day]
        let chosenWeek: Int? = asked[Self.week] ?? nil
        let isAnswer: Bool = report != nil || form.typed != nil
        let changed: UUID? = isAnswer ? nil : visit.query(KitchenPage.changed)
        let edited: UUID? = isAnswer ? nil : visit.query(KitchenInputs.product)
        let read: Reading = try await database.read { try Reading(around: day, cycleWeek: chosenWeek, changed: changed, visit, in: $0) }
        let monday: Day = read.monday
        let week: Int? = read.plan.cycleWeek
        title = visit.tr("Menu and prices")
        caterer = read.caterer.text
        weeks = Pager(
            visit.tr("Week"), visit.format.days(monday, monday + 6), before: read.address(monday - 7), visit.tr("The week before"),
            after: read.address(monday + 7), visit.tr("The week after"))
        cycleWeek = week
        cycleWeeks =
            read.plan.cycle.weeks < 2
            ? nil
            : LinkRow(
                visit.tr("Week of the cycle"),
                (1...read.plan.cycle.weeks).map { .init(visit.tr("Week %@", $0), read.address(monday, week: $0), isCurrent: $0 == week) })
        self.report = report
        alarm = errors?["form"]
        days = week == nil ? [] : read.plan.days.map { read.row(of: $0, visit) }
        self.monday = monday.iso
        canPublishWeek = days.contains { $0.canPublish }
        noCycle = .empty(visit.tr("There is no cyclic menu yet"), visit.tr("Name an age group and write its days, or load a file."))
        products = read.products.map { read.row(of: $0, isChanged: $0.id == changed, visit) }
        count = read.products.count { !$0.isEnded }
        let chosen: Product? = read.products.first { $0.id == edited }
        fields = [
            form.field(KitchenInputs.name, chosen?.name), form.field(KitchenInputs.group, chosen?.group),
            form.field(KitchenInputs.price, chosen?.price),
        ]
        label = LabelFields(form, stored: chosen?.label)
        ration = form.field(DraftForm.upload.ration)
        list = form.field(CatererMenuForm.file)
        isListOpen = changed != nil
        isFormOpen = chosen != nil || (fields + [label.words]).contains { $0.wrong != nil }
        isUploadOpen = week == nil || [ration, list].contains { $0.wrong != nil }
    }
}
