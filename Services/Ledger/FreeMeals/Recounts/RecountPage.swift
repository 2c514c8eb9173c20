import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// The list of charges that contradict today's facts, by cause, and the decisions and recounts that were made.
struct RecountPage: Page {
    /// The corrections of one press of the button.
    struct Made: Encodable, Sendable, Equatable {
        let when: String
        let author: String
        let reason: String
        let sums: String
    }

    static let template = "month/recount"
    let title: String
    let section = "month"
    let schoolName: String
    let months: Pager
    let refusal: String?
    /// What the decision that the reader has just made did.
    let done: String?
    let groups: [ContradictionGroupView]
    /// Where a group's form goes.
    let decisions: String
    let notes: [String]
    /// Counts the contradicted charges that are left out of the groups while their refunds wait.
    let awaitingRefunds: String?
    /// The refunds for meals that were not eaten, which may be charged again.
    let recharge: RechargeView?
    /// Counts the refunded meals that wait for a second person to be charged again.
    let awaitingRecharge: String?
    /// The address of Canteen's fragment with the month's declined meals.
    let declined: String
    /// The address of Canteen's check of the month, which lists them too.
    let checks: String
    let nothing: StateBlock?
    let made: [Made]
    let decided: [Made]
    let back: String

    static func address(_ school: UUID, _ month: Month) -> String {
        Routes.address("/ledger/schools/{school}/recount", school, query: ["month": month.iso])
    }
}

extension RecountPage {
    private struct Reading: Sendable {
        let name: String
        let recount: Recount
        let accounts: [UUID: Account]
        let titles: [UUID: String]
        let rates: [UUID: [MealRate]]
        /// The first month that is open; nil while none is closed.
        let firstOpen: Month?
        let made: [Made]
        let decided: [Made]
        let refunded: RefundedMeals

        init(_ school: UUID, _ month: Month, _ visit: Visit, in transaction: borrowing Transaction) throws {
            name = try Directory.school(school, in: transaction)?.name ?? ""
            recount = try Recount(of: school, month: month, today: visit.today, in: transaction)
            let children: [UUID] = Array(Set(recount.contradictions.map(\.personID)))
            accounts = Dictionary(
                try transaction.accounts(.children(children), at: visit.now).map { ($0.id, $0) }, uniquingKeysWith: { $1 })
            let categories: [(UUID, String, JSON<[MealRate]>)] = try transaction.rows(
                "select id, title, rates from meal_category where school_id = \(school)", as: UUID.self, String.self, JSON<[MealRate]>.self)
            titles = Dictionary(categories.map { ($0.0, $0.1) }, uniquingKeysWith: { $1 })
            rates = Dictionary(categories.map { ($0.0, $0.2.value) }, uniquingKeysWith: { $1 })
            firstOpen = try transaction.first(
                "select month from closed_month where school_id = \(school) order by month desc limit 1", as: Day.self
            ).map { Month(of: $0).next }
            refunded = try RefundedMeals(at: school, month: month, today: visit.today, in: transaction)
            let isOfMonth: SQL = "day between \(month.first) and \(month.next.first - 1)"
            made = try transaction.records(
                """
                select made_at, made_by, reason, count(distinct account_id) as accounts, sum(amount)::bigint as amount,
                    coalesce(sum(amount) filter (where \(isOfMonth)), 0)::bigint as part
                from correction
                where school_id = \(school) and subject = 'meal' and made_at >= \(SchoolZone.moscow.start(of: month.first - 1))
                group by made_at, made_by, reason having bool_or(month = \(month.first) or \(isOfMonth))
                order by made_at desc limit 20
                """
            ) { row in
                let isOwn: Bool = try row["made_by", as: UUID.self] == visit.viewer.personID
                let accounts: String = try visit.trn(row["accounts", as: Int.self], "%d account", "%d accounts")
                let amount: Money = try row["amount"]
                let part: Money = try row["part"]
                var sums: String = visit.tr("%@; to the families: %@ ₽", accounts, visit.signed(amount))
                if part != amount, part != .zero {
                    sums = visit.tr("%@, of which for %@: %@ ₽", sums, visit.monthWithYear(month), visit.signed(part))
                }
                return try Made(
                    when: visit.format.moment(row["made_at"], now: visit.now),
                    author: isOwn ? visit.tr("you") : visit.tr("accountant"), reason: row["reason"],
                    sums: sums)
            }
            decided = try transaction.records(
                """
                select made_at, made_by, reason, choice, count(distinct account_id) as accounts, min(day) as first_day, max(day) as last_day
                from (
                    select made_at, made_by, reason, choice, account_id, day from meal_decision where school_id = \(school)
                    union all
                    select a.asked_at, a.asked_by, a.reason, 'recharge', a.account_id, (
                        select coalesce(c.meal_on, c.business_on) from refund_request r join charge c on c.id = r.charge_id
                        where r.id = a.refund_id)
                    from recharge_request a where a.school_id = \(school) and a.state <> 'refused'
                ) decision where made_at >= \(SchoolZone.moscow.start(of: month.first - 1))
                group by made_at, made_by, reason, choice order by made_at desc limit 20
                """
            ) { row in
                let choice: String? = try MealChoice(rawValue: row["choice"]).map { ContradictionGroupView.title(of: $0, visit) }
                let accounts: String = try visit.trn(row["accounts", as: Int.self], "%d account", "%d accounts")
                let days: [Day] = try Set([row["first_day", as: Day.self], row["last_day", as: Day.self]]).sorted()
                let isOwn: Bool = try row["made_by", as: UUID.self] == visit.viewer.personID
                return try Made(
                    when: visit.format.moment(row["made_at"], now: visit.now),
                    author: isOwn ? visit.tr("you") : visit.tr("accountant"), reason: row["reason"],
                    sums: "\(choice ?? visit.tr("Charge again")): \(accounts), \(days.map { visit.date($0) }.joined(separator: " – "))")
            }
        }
    }

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let school: UUID = try visit.uuid("school")
        let form = try await FormRenderer(for: visit, errors: errors)
        let shown: Month = RecountRoutes.month(askedIn: visit)
        let read: Reading = try await database.read { try Reading(school, shown, visit, in: $0) }
        let oldest = Month(of: Recount.firstDay(today: visit.today))
        title = visit.tr("Recount of meals")
        schoolName = read.name
        months = Pager(
            visit.tr("Month"), visit.monthTitle(shown), before: shown > oldest ? Self.address(school, shown.previous) : nil,
            visit.tr("Earlier"), after: shown < Month(of: visit.today) ? Self.address(school, shown.next) : nil,
            visit.tr("Later"))
        let fields: MealDecisionForm.Fields = MealDecisionForm.inputs
        refusal = form.errors[fields.rows] ?? form.errors[fields.choice] ?? form.errors[fields.group] ?? form.errors[fields.agreement]
        let decision: UUID? = errors == nil ? visit.query(RecountRoutes.decided) : nil
        done = try await Self.outcome(of: decision, at: school, visit, database)
        recharge = RechargeView(read.refunded, at: school, month: shown, form)
        let asked: Int = read.refunded.all.count(where: \.isAskedAgain)
        awaitingRecharge = asked == 0 ? nil : visit.tr("Refunded meals that wait for a second person to be charged again: %@", asked)
        declined = Routes.address("/canteen/schools/{school}/month/declined", school, query: ["month": shown.iso])
        checks = Routes.address("/canteen/schools/{school}/month/checks", school, query: ["month": shown.iso])
        groups = ContradictionGroup.all(in: read.recount).enumerated().map { index, group in
            ContradictionGroupView(
                group, isFirst: index == 0, at: school, accounts: read.accounts, titles: read.titles, rates: read.rates, form)
        }
        decisions = Routes.address("/ledger/schools/{school}/recount/decisions", school, query: ["month": shown.iso])
        let closed: String? = Self.closedMonths(among: read.recount.undecided.map(\.day), read, visit)
        let told: String = visit.tr("A family whose balance changes is told why; the parents also read your reason.")
        notes = groups.isEmpty ? [] : [told] + [closed].compactMap(\.self)
        let waiting: Int = read.recount.contradictions.filter(\.awaitsRefund).flatMap(\.charges).count
        awaitingRefunds = waiting == 0 ? nil : visit.tr("Charges that wait for a decision about their refund: %@", waiting)
        decided = read.decided
        made = read.made
        back = Routes.address("/ledger/schools/{school}/month", school, query: ["month": shown.iso])
        let why: String =
            shown < oldest
            ? visit.tr("Meals are recounted for this month and the twelve before it.")
            : visit.tr("The budget and the families have paid what today's documents and rates say.") + " "
                + visit.tr("Meals on the days of absence notes are listed apart, under «Look before closing».")
        nothing = read.recount.contradictions.isEmpty ? .empty(visit.tr("Nothing to recount"), why) : nil
    }

    /// Returns what a decision has posted or asked for, by the books.
    private static func outcome(of decision: UUID?, at school: UUID, _ visit: Visit, _ database: Database) async throws -> String? {
        guard let decision else { return nil }
        let found: (String, Int, Money)? = try await database.read { tx in
            try tx.first(
                """
                select d.choice, count(distinct d.account_id), coalesce(sum(c.amount), 0)::bigint
                from meal_decision d left join lateral (
                    select sum(amount) as amount from correction
                    where school_id = d.school_id and made_at = d.made_at and subject = 'meal' and account_id = d.account_id and day = d.day
                ) c on true
                where d.id = \(decision) and d.school_id = \(school) group by d.choice
                """, as: String.self, Int.self, Money.self)
        }
        guard let (stored, accounts, amount) = found, let choice = MealChoice(rawValue: stored) else {
            return visit.tr("Nothing was recounted: the differences have changed. Look at them again.")
        }
        let saved: String = visit.tr(
            "The decision «%@» is saved: %@.", ContradictionGroupView.title(of: choice, visit),
            visit.trn(accounts, "%d account", "%d accounts"))
        if choice == .uneaten { return saved + " " + visit.tr("The money goes back once a second person confirms it.") }
        if amount == .zero { return saved }
        return saved + " " + visit.tr("In all, the families' balances have changed by %@ ₽.", visit.signed(amount))
    }

    private static func closedMonths(among days: [Day], _ read: Reading, _ visit: Visit) -> String? {
        guard let open = read.firstOpen, days.contains(where: { $0 < open.first }) else { return nil }
        return visit.tr("Closed months stay as they are. Their corrections stand in %@.", visit.monthName(open))
    }
}
