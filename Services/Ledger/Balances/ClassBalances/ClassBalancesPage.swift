import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// What the children a tutor answers for have on their accounts (AC-15): those first whose money is short. A child is his account
/// number and pupil code here, as on every page of money (D-05).
struct ClassBalancesPage: Page {
    struct Child: Encodable, Sendable, Equatable {
        let accountNumber: String
        let pupilCode: String
        let rosterNumber: String?
        let balanceText: String
        /// What the child can spend of it, where that is less.
        let freeText: String?
        /// How long it lasts; nil where nothing was paid lately and there is money.
        let state: String?
        /// A debt, or not enough for the next school day's meals.
        let isShort: Bool
    }

    static let template = "balances/class"
    let title: String
    let section = "refunds"
    /// The classes he may look at.
    let classes: [StatementPage.Choice]
    let hasClasses: Bool
    /// The class that is shown; nil when he has none.
    let className: String?
    let summary: String
    let children: [Child]
}

extension ClassBalancesPage {
    static let askedClass = Input.identifier("class")

    init(for visit: Visit, _ database: Database) async throws {
        let asked = visit.query(Self.askedClass)
        let (classes, chosen, rows) = try await database.read { tx -> ([ClassRecord], ClassRecord?, [Row]) in
            let classes = try tx.classesWatched(by: visit)
            // Another's class reads as one that is not there.
            let chosen = asked == nil ? classes.first : classes.first { $0.id == asked }
            guard let chosen else { return (classes, nil, []) }
            let pupils = try Directory.pupils(of: chosen.id, in: tx)
            let accounts = try tx.accounts(.children(pupils.map(\.id)), at: visit.now)
            let outlooks = try tx.outlooks(of: accounts.map(\.id), on: visit.today)
            let numbers = Dictionary(pupils.map { ($0.id, $0.rosterNumber) }, uniquingKeysWith: { first, _ in first })
            return (
                classes, chosen,
                accounts.filter(\.isOpen).map {
                    Row(
                        account: $0, forecast: $0.forecast(by: outlooks[$0.id] ?? AccountOutlook()),
                        rosterNumber: numbers[$0.personID] ?? nil)
                }
            )
        }
        if asked != nil, chosen == nil { throw Problem.notFound }
        let children = rows.sorted { ($0.isShort ? 0 : 1, $0.account.number) < ($1.isShort ? 0 : 1, $1.account.number) }.map { row in
            Child(
                accountNumber: row.account.number.spacedNumber, pupilCode: row.account.pupilCode, rosterNumber: row.rosterNumber,
                balanceText: visit.plain(row.account.balance),
                freeText: row.account.free == row.account.balance ? nil : visit.plain(row.account.free),
                state: row.words(visit), isShort: row.isShort)
        }
        let short = children.count(where: \.isShort)
        self.init(
            title: visit.tr("Balances of a class"),
            classes: classes.map {
                .init(
                    title: $0.name.text, path: Routes.address("/ledger/class-balances", query: ["class": $0.id]),
                    isCurrent: $0.id == chosen?.id, accent: nil)
            },
            hasClasses: classes.count > 1, className: chosen?.name.text,
            summary: short == 0 ? visit.tr("Everybody has enough.") : visit.trn(short, "The money of one child is short.", "The money of %d children is short."),
            children: children)
    }

    private struct Row: Sendable {
        let account: Account
        let forecast: MoneyForecast?
        let rosterNumber: String?

        func words(_ visit: Visit) -> String? {
            if account.balance < .zero { return visit.tr("in debt") }
            if account.free <= .zero { return visit.tr("no money") }
            guard let forecast else { return nil }
            guard let last = forecast.lastDay else { return forecast.lastsLong ? visit.tr("for months") : visit.tr("less than a day") }
            let days: String = visit.trn(forecast.schoolDays, "for %d school day", "for %d school days")
            return visit.tr("%@, through %@", days, visit.format.date(last))
        }

        var isShort: Bool { account.free <= .zero || forecast?.shortfall != nil }
    }
}

extension Transaction {
    /// A tutor's own class, or every class of a school where he has none.
    fileprivate func classesWatched(by visit: Visit) throws -> [ClassRecord] {
        let places = try Directory.places(of: visit.viewer, .watchBalances, in: self)
        let own = try places.compactMap(\.classID).compactMap { try Directory.schoolClass($0, in: self) }
        let schools = Set(places.filter { $0.classID == nil }.map(\.schoolID))
        let all = try own + schools.flatMap { try Directory.classes(ofSchool: $0, in: self) }
        return Dictionary(all.map { ($0.id, $0) }, uniquingKeysWith: { first, _ in first }).values.sorted { $0.name < $1.name }
    }
}
