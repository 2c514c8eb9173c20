import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The accountant's page of a month of meals: its sums, its steps with their state, and all its documents.
struct MealMonthPage: Page {
    struct Sum: Encodable, Sendable, Equatable {
        let amount: Money
        let text: String
        /// The URL of the document with this sum's lines.
        let address: String
    }

    struct Document: Encodable, Sendable, Equatable {
        let title: String
        let about: String
        let page: String
        let pdf: String
        let xlsx: String
    }

    /// Why the month cannot be closed, or the confirmation asked before closing it.
    struct Closing: Encodable, Sendable, Equatable {
        let obstacle: String?
        let question: String
        /// The warning that earlier months are closed with this one; nil if none is open.
        let earlier: String?
        /// The question about the months before the school's first sale; nil unless they may have a compensation.
        let since: Field?
    }

    struct RecountStep: Encodable, Sendable, Equatable {
        let address: String
        /// How many accounts have a difference, in words; nil for none.
        let differing: String?
    }

    static let template = "month/show"
    let title: String
    let section = "month"
    let schoolName: String
    let month: String
    let months: Pager
    let kopecks: Int64
    let total: Sum
    let budget: Sum
    /// The sum paid by parents and subsidies.
    let families: Sum
    /// What staff paid from their accounts; nil for nothing, like `cash`.
    let staff: Sum?
    /// What was sold for cash, which is no part of `total`.
    let cash: Sum?
    /// A sentence on when the month was closed; nil while it is open.
    let closed: String?
    /// The URL of Canteen's page of checks; `canteenSteps` is that of its fragment on this page.
    let checks: String
    let canteenSteps: String
    /// The URL of Canteen's list of compensation, for the step that stands in for the fragment's.
    let compensationList: String
    /// A sentence on the undecided requests to refund this month's sales.
    let waitingRefunds: String?
    /// The step of recounting; nil for a viewer who may not.
    let recount: RecountStep?
    let signers: MealSigners
    let isSigned: Bool
    let signerFields: [Field]
    let isSigningOpen: Bool
    /// The closing step; nil for a viewer who may not close, and for a closed month.
    let closing: Closing?
    let refusal: String?
    /// Those of this month, and the undecided ones of the earlier months that are closed with it.
    let disagreements: [DisagreementNotice]
    let documents: [Document]
    let supplier: String?
    /// The page that links contracts to caterers; only for the director of a school that has admitted one.
    let catererLinks: String?
    let signersAddress: String
    let closingAddress: String
}

extension MealMonthPage.Sum {
    fileprivate init(_ amount: Money, _ address: String, _ visit: Visit) {
        self.init(amount: amount, text: visit.money(amount), address: address)
    }
}

extension MealMonthPage {
    private struct Reading: Sendable {
        let sums: [MealMonthSum]
        let others: StaffAndCash
        let closed: ClosedMealMonth?
        let signers: MealSigners
        let name: String
        let mayClose: Bool
        let mayLink: Bool
        let firstOpen: Month?
        /// The months with which the school's first closing may begin; empty once it has closed one.
        var firstMonths: [Month] = []
        let terms: SupplyTerms
        let disagreements: [ActDisagreement]
        let waitingRefunds: Int
        /// How many accounts have charges that contradict today's facts.
        let differing: Int

        init(_ school: UUID, _ month: Month, _ visit: Visit, in transaction: borrowing Transaction) throws {
            let books = try MonthBooks.of(school, in: transaction)
            sums = try books?.sums(of: month, in: transaction) ?? []
            terms = try SupplyTerms(of: school, in: transaction)
            disagreements = try ActDisagreement.all(under: terms, in: transaction)
            others = try StaffAndCash.of(school, in: month, transaction)
            closed = try transaction.closedMealMonth(month, of: school)
            signers = try closed?.signers ?? transaction.signers(of: school)
            name = terms.schoolName
            if !terms.admissions.isEmpty {
                mayLink =
                    try Directory.decide(visit.viewer, .admitCaterers, about: .school(school), on: visit.today, in: transaction)
                    == .allowed
            } else {
                mayLink = false
            }
            mayClose =
                try Directory.decide(visit.viewer, .closeMealMonth, about: .school(school), on: visit.today, in: transaction) == .allowed
            differing = try mayClose ? Recount(of: school, month: month, today: visit.today, in: transaction).undecidedAccounts : 0
            firstOpen = try MonthsToClose(of: school, before: Month(of: visit.today), in: transaction).months.first
            let state: (Int, Bool)? = try transaction.first(
                """
                select count(*)::integer, exists (select from closed_month where school_id = \(school)) from refund_request r
                cross join lateral (select purchase, coalesce(meal_on, business_on) as day from charge where id = r.charge_id offset 0) k
                where r.school_id = \(school) and r.state = 'asked' and k.purchase <> 'service' and k.day < \(month.next.first)
                """, as: Int.self, Bool.self)
            waitingRefunds = state?.0 ?? 0
            let hasClosedAny: Bool = state?.1 ?? false
            if let books, mayClose, !hasClosedAny {
                firstMonths = try CloseMealMonth.possibleFirstMonths(before: month, books, in: transaction)
            }
        }
    }

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let id = try visit.uuid("school")
        let form = try await FormRenderer(for: visit, errors: errors)
        let shown = form.reader?[MealMonthForms.month].map { min($0, Month(of: visit.today)) } ?? visit.mealMonth
        let read = try await database.read { try Reading(id, shown, visit, in: $0) }
        let query: KeyValuePairs<String, (any AddressValue)?> = ["month": shown.iso]
        let act = Routes.address("/ledger/schools/{school}/act", id, query: query)
        func sum(_ sums: [MealMonthSum], _ address: String) -> Sum {
            Sum(amount: sums.map(\.amount).total, text: visit.money(sums.map(\.amount).total), address: address)
        }
        title = visit.tr("Month of meals")
        (schoolName, month) = (read.name, shown.iso)
        months = visit.mealMonths(around: shown) { Routes.address("/ledger/schools/{school}/month", id, query: ["month": $0.iso]) }
        total = sum(read.sums, act)
        kopecks = total.amount.kopecks
        budget = sum(read.sums.filter { $0.categoryID != nil }, Routes.address("/ledger/schools/{school}/meal-report", id, query: query))
        families = Sum(total.amount - budget.amount - read.others.staff, act, visit)
        staff = read.others.staff == .zero ? nil : Sum(read.others.staff, act, visit)
        cash = read.others.cash == .zero ? nil : Sum(read.others.cash, act, visit)
        closed = read.closed.map { visit.tr("Closed on %@. Late sales and refunds stand in the next open month.", visit.date($0.closedOn)) }
        checks = Routes.address("/canteen/schools/{school}/month/checks", id, query: query)
        canteenSteps = Routes.address("/canteen/schools/{school}/month/steps", id, query: query)
        compensationList = Routes.address("/canteen/schools/{school}/compensation", id, query: query)
        waitingRefunds =
            read.closed != nil || read.waitingRefunds == 0
            ? nil
            : visit.trn(read.waitingRefunds, "%d request for a refund waits for a decision", "%d requests for a refund wait for a decision")
        let differing = read.differing == 0 ? nil : visit.trn(read.differing, "%d account", "%d accounts")
        recount = read.mayClose ? RecountStep(address: RecountPage.address(id, shown), differing: differing) : nil
        (signers, isSigned) = (read.signers, read.signers.isComplete)
        let inputs = MealMonthForms.signing
        let isEditable = read.mayClose && read.closed == nil
        let fields = [
            form.field(inputs.head, read.signers.head), form.field(inputs.chiefAccountant, read.signers.chiefAccountant),
            form.field(inputs.author, read.signers.author.isEmpty ? visit.viewer.name : read.signers.author),
            form.field(inputs.telephone, read.signers.telephone),
        ]
        signerFields = isEditable ? fields : []
        refusal =
            form.errors[MealMonthForms.month] ?? form.errors[MealMonthForms.closing.kopecks]
            ?? form.errors[MealMonthForms.closing.since]
        disagreements = read.disagreements.filter { $0.month == shown || $0.month < shown && !$0.isClosed && !$0.isDecided }
            .map { DisagreementNotice($0, at: id, mayDecide: read.mayClose, visit) }
        isSigningOpen = refusal == nil && form.typed != nil
        closing = isEditable ? Self.closing(of: shown, read, visit) : nil
        documents = Self.documents(of: id, query, visit) + Self.acts(of: shown, read, visit)
        supplier = read.mayClose ? Routes.address("/ledger/schools/{school}/supplier", id) : nil
        catererLinks = read.mayLink ? Routes.address("/ledger/schools/{school}/supplier/caterers", id) : nil
        signersAddress = Routes.address("/ledger/schools/{school}/month/signers", id)
        closingAddress = Routes.address("/ledger/schools/{school}/month/closing", id)
    }

    private static func closing(of month: Month, _ read: Reading, _ visit: Visit) -> Closing {
        let obstacles: [ClosingObstacle] = ClosingObstacle.all(
            closing: month, today: visit.today, signers: read.signers, disagreements: read.disagreements)
        let earlier = read.firstOpen.flatMap { $0 < month ? $0 : nil }
        let months: [(value: Month?, title: String)] = read.firstMonths.map { ($0, visit.monthWithYear($0)) }
        let since: Field = FormRenderer(for: visit, typed: nil).field(MealMonthForms.closing.since, read.firstMonths.first, among: months)
        return Closing(
            obstacle: obstacles.first?.words(visit), question: visit.tr("Close %@?", visit.monthWithYear(month)),
            earlier: earlier.map { visit.tr("Earlier months are closed with it. The first that is open: %@.", visit.monthWithYear($0)) },
            since: months.count > 1 ? since : nil)
    }

    private static func documents(of school: UUID, _ query: KeyValuePairs<String, (any AddressValue)?>, _ visit: Visit) -> [Document] {
        [
            Document(
                title: visit.tr("Meal sheets of the classes"), about: visit.tr("who ate on which day; the class teachers sign"),
                page: Routes.address("/canteen/schools/{school}/meal-sheets", school, query: query),
                pdf: Routes.address("/canteen/schools/{school}/meal-sheets.pdf", school, query: query),
                xlsx: Routes.address("/canteen/schools/{school}/meal-sheets.xlsx", school, query: query)),
            Document(
                title: visit.tr("Report on free meals"), about: visit.tr("for the municipality, without names"),
                page: Routes.address("/ledger/schools/{school}/meal-report", school, query: query),
                pdf: Routes.address("/ledger/schools/{school}/meal-report.pdf", school, query: query),
                xlsx: Routes.address("/ledger/schools/{school}/meal-report.xlsx", school, query: query)),
            Document(
                title: visit.tr("Compensation at home"), about: visit.tr("paid to the families, apart from the meal accounts"),
                page: Routes.address("/canteen/schools/{school}/compensation", school, query: query),
                pdf: Routes.address("/canteen/schools/{school}/compensation.pdf", school, query: query),
                xlsx: Routes.address("/canteen/schools/{school}/compensation.xlsx", school, query: query)),
            Document(
                title: visit.tr("Coverage by hot meals"), about: visit.tr("in the layout of the form ОО-2, section 1.4"),
                page: Routes.address("/canteen/schools/{school}/coverage", school, query: query),
                pdf: Routes.address("/canteen/schools/{school}/coverage.pdf", school, query: query),
                xlsx: Routes.address("/canteen/schools/{school}/coverage.xlsx", school, query: query)),
        ]
    }

    /// Returns an act for each contract that holds in the month, or whose meals it corrects.
    private static func acts(of month: Month, _ read: Reading, _ visit: Visit) -> [Document] {
        let terms: SupplyTerms = read.terms
        let isOneAct: Bool = read.closed != nil && read.closed?.wording.holders == nil
        let corrected: [UUID] = isOneAct ? [] : read.sums.map { terms.contract(on: $0.day).id }
        let contracts: [MealContract] = terms.contracts.filter { $0.overlaps(month) || corrected.contains($0.id) }
        return contracts.map { contract in
            let query: KeyValuePairs<String, (any AddressValue)?> = ["month": month.iso, "contract-id": terms.link(to: contract)]
            return Document(
                title: visit.tr("The supplier's act") + (contracts.count > 1 ? ": \(visit.title(of: contract))" : ""),
                about: visit.tr("school and supplier sign"),
                page: Routes.address("/ledger/schools/{school}/act", terms.school, query: query),
                pdf: Routes.address("/ledger/schools/{school}/act.pdf", terms.school, query: query),
                xlsx: Routes.address("/ledger/schools/{school}/act.xlsx", terms.school, query: query))
        }
    }

    /// Redirects to the month page of the request's school.
    static func lead(_ visit: Visit, _ database: Database) async throws -> Answer {
        let school: SchoolRecord = try await database.read { try visit.school(.seeMealMonth, in: $0) }
        return .seeOther(Routes.address("/ledger/schools/{school}/month", school.id))
    }
}
