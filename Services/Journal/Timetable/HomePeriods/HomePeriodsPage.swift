import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// «Карантин и дни дома»: a school's periods at home of this school year and later.
struct HomePeriodsPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let title: String
        let detail: String
        let address: String
    }

    static let template: String = "home-periods/index"
    let title: String
    let section: String = "substitutions"
    let back: String
    let forClasses: String
    let forPupil: String
    /// The periods that hold today or later.
    let periods: [Row]
    /// The periods that are over or withdrawn, the latest first.
    let earlier: [Row]
}

extension HomePeriodsPage {
    static func address(_ school: UUID) -> String { Routes.address("/journal/schools/{school}/home-periods", school) }

    init(for visit: Visit, _ database: Database) async throws {
        let school: UUID = try visit.uuid("school")
        let today: Day = visit.today
        let (all, names) = try await database.read { tx -> ([EnteredPeriod], HomePeriodNames) in
            let first: Day = try SchoolCalendar.of(school: school, in: tx).firstDay(ofYearBegunBy: today)
            let all: [EnteredPeriod] = try EnteredPeriod.all(at: school, since: first, in: tx)
            return (all, try HomePeriodNames(for: all.map(\.whom), in: tx))
        }
        func row(_ period: EnteredPeriod) -> Row {
            let detail: [String?] = [
                HomePeriodNames.title(of: period.kind, visit), period.reason,
                period.isWithdrawn ? visit.tr("the period is withdrawn") : nil,
            ]
            return Row(
                title: "\(names.text(of: period.whom, visit)): \(HomePeriodNames.text(of: period.days, visit))",
                detail: detail.compactMap(\.self).joined(separator: " · "), address: HomePeriodPage.address(school, period.id))
        }
        title = visit.tr("Quarantine and days at home")
        back = Routes.address("/journal/schools/{school}/substitutions", school)
        forClasses = Routes.address("/journal/schools/{school}/home-periods/new", school)
        forPupil = Routes.address("/journal/schools/{school}/home-periods/new", school, query: ["one": 1])
        periods = all.filter { !$0.isWithdrawn && today <= $0.last }.map(row)
        earlier = all.reversed().filter { $0.isWithdrawn || $0.last < today }.map(row)
    }
}
