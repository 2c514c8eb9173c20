import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The page of problems to review before a month is closed, each with advice on what to do (SM-12).
struct MonthChecksPage: Page {
    struct Item: Encodable, Sendable, Equatable {
        let who: String
        let schoolClass: String?
        let days: String
        let amount: String?
        let address: String?
        /// The address of the account's statement, where the accountant can request a refund.
        var statement: String?
        /// Whether that statement is now another school's, so that the family or that school must request the refund.
        var hasMoved: Bool = false
    }

    struct Check: Encodable, Sendable, Equatable {
        let kind: String
        let title: String
        let advice: String
        let count: Int
        let items: [Item]
        let isOpen: Bool
        /// The address of Ledger's recount, where that settles it and the reader may.
        var recount: String?
    }

    /// Days on which classes ate, and which could not be held against the register.
    struct Unchecked: Encodable, Sendable, Equatable {
        let classes: String
        let days: String
    }

    static let template = "month/checks"
    let title: String
    let section = "month"
    let school: String
    let months: Pager
    let isClosed: Bool
    let agreement: AgreementShown
    let wrong: String?
    /// What the accountant has just decided about declined meals.
    let done: String?
    let declined: DeclinedMealsView
    /// The checks that found problems.
    let checks: [Check]
    /// The titles of the checks that found nothing.
    let passed: [String]
    let unchecked: [Unchecked]
    let back: String

    init(for visit: Visit, _ database: Database, errors: FieldErrors = FieldErrors()) async throws {
        let read = try await database.read { try CheckedMonth(for: visit, in: $0) }
        let naming = read.naming
        let id = read.naming.booked.school
        let month = read.naming.booked.month
        title = visit.tr("Look before closing")
        (school, isClosed, back) = (naming.roster.titles.school, naming.booked.isClosed, month.start(at: id))
        months = month.pager(visit) { Routes.address("/canteen/schools/{school}/month/checks", id, query: ["month": $0]) }
        agreement = AgreementShown(read.agreement, naming)
        wrong = errors[DeclinedMealsForm.inputs.charges] ?? errors[DeclinedMealsForm.inputs.decision]
        done = DeclinedMealsForm.done(visit)
        declined = DeclinedMealsView(read.declined, naming, mayDecide: read.mayRecount)
        let found = Dictionary(grouping: read.findings, by: \.kind)
        let recount = read.mayRecount ? Routes.address("/ledger/schools/{school}/recount", id, query: ["month": month.iso]) : nil
        let first = MonthChecks.Kind.allCases.first { found[$0] != nil }
        checks = MonthChecks.Kind.allCases.compactMap { kind in
            guard let findings = found[kind] else { return nil }
            let items = Dictionary(grouping: findings, by: \.subject).map { Self.item($0.key, $0.value, naming, moved: read.moved) }
            return Check(
                kind: kind.rawValue, title: kind.title(visit), advice: kind.advice(visit), count: items.count,
                items: items.sorted { $0.who.folded.compare($1.who.folded, options: .numeric) == .orderedAscending }, isOpen: kind == first,
                recount: kind == .overclaimed || kind == .unclaimed ? recount : nil)
        }
        let clean: [String] = MonthChecks.Kind.allCases.filter { found[$0] == nil }.map { kind in
            guard kind == .absent, let days = read.uncheckedDays else { return kind.title(visit) }
            return visit.tr("%@, except for %@", kind.title(visit), days)
        }
        passed = clean + (read.undecided == 0 ? [visit.tr("Declined meals")] : [])
        unchecked = Dictionary(grouping: read.unchecked.keys) { read.unchecked[$0]?.sorted() ?? [] }
            .sorted { $0.key.lexicographicallyPrecedes($1.key) }
            .map { days, classes in
                let names: [String] = classes.map { naming.schoolClass($0) }
                return Unchecked(
                    classes: names.sorted { $0.compare($1, options: .numeric) == .orderedAscending }.joined(separator: ", "),
                    days: visit.format.list(of: days))
            }
    }

    private static func item(
        _ subject: MonthChecks.Finding.Subject, _ findings: [MonthChecks.Finding], _ naming: MonthNaming, moved: Set<UUID>
    ) -> Item {
        let format = naming.visit.format
        let booked = naming.booked
        let days = Set(findings.map(\.day)).sorted()
        let first = days.first ?? booked.month.first
        let list = format.list(of: days)
        let dayReport = naming.isNamed ? nil : Routes.address("/canteen/sales", query: ["day": first])
        switch subject {
        case .pupil(let pupil) where findings.contains { $0.kind == .notAtHome || $0.kind == .notCompensated }:
            // The list of compensation has names for every reader, so an account's number here would tell whose it is.
            let compensation: String = Routes.address(
                "/canteen/schools/{school}/compensation", booked.school, query: ["month": booked.month.iso])
            return Item(
                who: naming.isNamed ? naming.pupil(pupil) : naming.visit.tr("Pupil"), schoolClass: naming.schoolClass(of: pupil, on: first),
                days: list, amount: nil, address: findings.first?.kind == .notAtHome ? compensation : nil)
        case .pupil(let pupil):
            let lines = Routes.address(
                "/canteen/schools/{school}/meal-sheet/lines", booked.school,
                query: ["month": booked.month.iso, "class": naming.roster.seat(of: pupil, on: first)?.classID, "child": pupil])
            let isRefundable = !naming.isNamed && findings.contains { $0.kind == .absent }
            let statement = Routes.address("/ledger/children/{child}/statement", pupil, query: ["month": booked.month.iso])
            return Item(
                who: naming.pupil(pupil), schoolClass: naming.schoolClass(of: pupil, on: first), days: list,
                amount: format.money(findings.map(\.amount).total), address: findings.first?.kind == .unsettled ? dayReport : lines,
                statement: isRefundable && !moved.contains(pupil) ? statement : nil, hasMoved: isRefundable && moved.contains(pupil))
        case .schoolClass(let id):
            let sheet = Routes.address(
                "/canteen/schools/{school}/meal-sheet", booked.school, query: ["month": booked.month.iso, "class": id])
            return Item(who: naming.schoolClass(id), schoolClass: nil, days: list, amount: nil, address: sheet)
        case .staff:
            return Item(
                who: naming.visit.tr("Staff"), schoolClass: nil, days: list,
                amount: format.money(findings.map(\.amount).total), address: dayReport)
        case .till(let name):
            return Item(who: name, schoolClass: nil, days: list, amount: nil, address: dayReport)
        }
    }
}

/// Canteen's steps in closing a month, each with its state: a fragment of Ledger's page of the month.
struct MonthStepsPage: Page {
    struct Step: Encodable, Sendable, Equatable {
        let title: String
        let address: String
        let tag: Tag?
        let words: String
    }

    static let template = "month/steps"
    let title: String
    let section = "month"
    let steps: [Step]

    init(for visit: Visit, _ database: Database) async throws {
        let (read, compensation, closed) = try await database.read { tx in
            let read = try CheckedMonth(for: visit, in: tx)
            let booked = read.naming.booked
            let closed = try booked.isFirstOpen ? ClosedCompensation(of: booked.school, today: visit.today, in: tx) : nil
            return (read, try Compensation(of: booked, today: visit.today, in: tx), closed)
        }
        let booked = read.naming.booked
        let agreement = AgreementShown(read.agreement, read.naming)
        let query: KeyValuePairs<String, (any AddressValue)?> = ["month": booked.month.iso]
        let checks = Routes.address("/canteen/schools/{school}/month/checks", booked.school, query: query)
        var found: [String] = read.undecided == 0 ? [] : ["\(visit.tr("Declined meals")): \(read.undecided)."]
        found += MonthChecks.Kind.allCases.compactMap { kind -> String? in
            let count = Set(read.findings.filter { $0.kind == kind }.map(\.subject)).count
            return count == 0 ? nil : "\(kind.title(visit)): \(count)."
        }
        let children = Set(compensation.days.map(\.person)).count
        let unchecked: String? = read.uncheckedDays.map { visit.tr("Absences could not be checked for %@.", $0) }
        let checked: Tag = unchecked == nil ? .plain(visit.tr("nothing found")) : .wait(visit.tr("checked in part"))
        let listed: String =
            children == 0
            ? visit.tr("Nobody is compensated in this month") + "."
            : visit.trn(children, "%d child on the list.", "%d children on the list.")
        title = visit.tr("Month of meals")
        steps = [
            Step(
                title: visit.tr("Compare with the books"), address: checks,
                tag: agreement.isWrong
                    ? .alarm(visit.tr("differs")) : agreement.isWaiting ? .wait(visit.tr("not summed up")) : .plain(visit.tr("agrees")),
                words: agreement.sentence),
            booked.isClosed
                ? nil
                : Step(
                    title: visit.tr("Look before closing"), address: checks,
                    tag: found.isEmpty ? checked : .wait(visit.tr("to be looked at")),
                    words: (found + [unchecked].compactMap(\.self)).joined(separator: " ")),
            Step(
                title: visit.tr("Compensation at home"),
                address: Routes.address("/canteen/schools/{school}/compensation", booked.school, query: query),
                tag: children == 0 ? nil : .plain(visit.format.money(Array(compensation.toBePaid.values).total)),
                words: [listed, closed?.waitingWords(visit)].compactMap(\.self).joined(separator: " ")),
        ].compactMap(\.self)
    }
}

/// A fragment of Ledger's reports that says whether the meal sheets agree with Ledger's sums.
struct MonthAgreementPage: Page {
    static let template = "month/agreed"
    let title: String
    let section = "month"
    let agreement: AgreementShown

    init(for visit: Visit, _ database: Database) async throws {
        title = visit.tr("Compare with the books")
        agreement = try await database.read { tx in
            let booked = try BookedMonth.of(visit.uuid("school"), Month(askedIn: visit), in: tx)
            return try AgreementShown(MonthAgreement(of: booked, in: tx), MonthNaming(booked, people: [], for: visit, in: tx))
        }
    }
}

private struct CheckedMonth: Sendable {
    let naming: MonthNaming
    let agreement: MonthAgreement
    let mayRecount: Bool
    /// The problems found; empty in a closed month, to which today's documents and rates do not apply.
    let findings: [MonthChecks.Finding]
    let declined: [DeclinedMeal]
    /// By class, the days with meals for which no lessons are known.
    let unchecked: [UUID?: Set<Day>]
    /// The pupils who were fed while absent, and have since moved to a school at which the reader may not request a refund.
    let moved: Set<UUID>

    /// How many declined meals wait for the accountant.
    var undecided: Int { declined.count { !$0.isDismissed } }

    /// Those days of all classes, as a list; nil if there are none.
    var uncheckedDays: String? {
        unchecked.isEmpty ? nil : naming.visit.format.list(of: Set(unchecked.values.joined()).sorted())
    }

    init(for visit: Visit, in transaction: borrowing Transaction) throws {
        let booked = try BookedMonth.of(visit.uuid("school"), Month(askedIn: visit), in: transaction)
        let days = booked.isClosed ? [] : try FedDay.all(of: booked, in: transaction)
        declined = try DeclinedMeal.priced(of: booked, in: transaction)
        naming = try MonthNaming(booked, people: Set(days.map(\.person) + declined.map(\.child)), for: visit, in: transaction)
        agreement = try MonthAgreement(of: booked, in: transaction)
        mayRecount = try Directory.decide(visit.viewer, .closeMealMonth, about: visit.subject, on: visit.today, in: transaction) == .allowed
        findings =
            booked.isClosed ? [] : try MonthChecks(of: booked, days: days, naming.roster, today: visit.today, in: transaction).findings
        let absent: [UUID] = findings.compactMap { finding in
            guard finding.kind == .absent, case .pupil(let pupil) = finding.subject else { return nil }
            return pupil
        }
        let elsewhere: Set<UUID> = Set(try Directory.children(absent, in: transaction).filter { $0.schoolID != booked.school }.map(\.id))
        let powers: Powers? =
            elsewhere.isEmpty
            ? nil : try Directory.powers(of: visit.viewer, about: elsewhere, at: visit.now, on: visit.today, in: transaction)
        moved = elsewhere.filter { powers?.may(.askRefund, $0) != true }
        let fed: [FedDay.Key] = days.map(\.key).filter { booked.month.contains($0.day) }
        // Where marks are kept elsewhere, notes and class teachers' records of whole days are the attendance (BS-4).
        let hasRegister: Bool = try fed.isEmpty || Directory.school(booked.school, in: transaction)?.keepsMarks != false
        unchecked = hasRegister ? try MissedDays.unchecked(fed, in: booked.month, naming.roster, transaction) : [:]
    }
}

extension MonthChecks.Kind {
    fileprivate func title(_ visit: Visit) -> String {
        switch self {
        case .absent: visit.tr("Fed while absent all day")
        case .overclaimed: visit.tr("The budget paid beyond the entitlement")
        case .unclaimed: visit.tr("Entitled, but the parents paid")
        case .unsettled: visit.tr("Sales that are not settled")
        case .unconfirmed: visit.tr("Classes of which nobody was charged")
        case .notSent: visit.tr("Tills that have not sent all sales")
        case .notAtHome: visit.tr("Compensated, but not taught at home")
        case .notCompensated: visit.tr("Taught at home, without compensation")
        }
    }

    fileprivate func advice(_ visit: Visit) -> String {
        switch self {
        case .absent:
            visit.tr(
                "By a teacher's record, a note or the school's order the child was away. Ask the class teacher, whose sheet has the names. If he did not eat, dispute the charge."
            ) + " " + visit.tr("The accountant decides the charges of late orders and days at home together, in «Recount of meals».")
        case .overclaimed:
            visit.tr("A document or a rate was changed after these meals. If the change is right, the accountant recounts them.")
        case .unclaimed:
            visit.tr(
                "A document was entered or a rate raised after these meals. The accountant's recount gives the families their money back.")
        case .unsettled:
            visit.tr("The books have not answered, or hold something else. What is settled after the closing stands in the next month.")
        case .unconfirmed:
            visit.tr("These days had a menu, and the class has children with a category. If it ate, its teacher confirms who did.")
        case .notSent: visit.tr("Numbers of sales are missing. Connect the till to the network: it sends them by itself.")
        case .notAtHome:
            visit.tr("The money follows the category. Ask the deputy head to enter the teaching at home, or end the child's document.")
        case .notCompensated:
            visit.tr("If the family is entitled to compensation, enter its document in the category for children at home.")
        }
    }
}
