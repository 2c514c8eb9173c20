import Events
import Foundation
import Kernel
import Web

/// «Кто смотрел»: for those who answer for a child (BY-10).
struct LooksPage: Page {
    static let template = "looks/show"

    struct Look: Encodable, Sendable {
        let time: String
        let who: String
        /// «классный руководитель», «второй взрослый».
        let role: String
        let what: String
        let times: Int
        /// How often, when more than once.
        let often: String?
        let firstAt: Date
        let lastAt: Date
        let viewerID: UUID
        let permission: String
    }

    struct Day: Encodable, Sendable {
        let day: Kernel.Day
        let title: String
        let looks: [Look]
        /// How many people looked.
        var people = ""
        /// Only the latest day is unfolded, and only while it is short.
        var isOpen = false
    }

    let title: String
    let section = "family"
    let child: String
    let accent: String
    /// The reader's other children; nil for one child.
    let kids: LinkRow?
    let month: Pager
    let days: [Day]
    let hasDays: Bool
    let isCut: Bool
    let kept: String

    private static let mostUnfolded = 8

    /// - Parameters:
    ///   - month: any day of the month that is shown.
    ///   - beginning: the first day of which anything is kept.
    init(
        _ visit: Visit, _ child: FamilyAccess.Child, siblings: [FamilyAccess.Child], month: Kernel.Day, beginning: Kernel.Day?,
        _ looks: [WhoLooked.Look]
    ) {
        title = visit.tr("Who looked")
        self.child = child.name.listed
        accent = child.accent.rawValue
        kids = siblings.count < 2
            ? nil
            : LinkRow(
                visit.tr("Children"),
                siblings.map {
                    LinkRow.Link(
                        $0.name.given, Routes.address("/identity/children/{child}/looks", $0.id), isCurrent: $0.id == child.id,
                        note: $0.className?.description, accent: $0.accent)
                })
        func address(_ month: Kernel.Day) -> String {
            Routes.address("/identity/children/{child}/looks", child.id, query: ["month": LooksMonth.text(month)])
        }
        let (first, today) = (LooksMonth.first(of: month), visit.today)
        let next = LooksMonth.first(of: first + 31)
        self.month = Pager(
            visit.tr("Month"), visit.format.month(first, thisYear: today.year),
            before: beginning.map { $0 < first } == true ? address(first - 1) : nil, visit.tr("Previous month"),
            after: next <= today ? address(next) : nil, visit.tr("Next month"))
        var days: [Day] = []
        for look in looks {
            let line = Look(visit, look)
            if days.last?.day == look.day, let day = days.popLast() {
                days.append(Day(day: day.day, title: day.title, looks: day.looks + [line]))
            } else {
                days.append(Day(day: look.day, title: visit.format.longDate(look.day), looks: [line]))
            }
        }
        let latest = days.map(\.day).max()
        self.days = days.map { day in
            var day = day
            day.people = visit.trn(Set(day.looks.map(\.viewerID)).count, "%d person looked", "%d people looked")
            day.isOpen = day.day == latest && day.looks.count <= Self.mostUnfolded
            return day
        }
        hasDays = !days.isEmpty
        isCut = looks.count >= WhoLooked.most
        kept = visit.trn(WhoLooked.keptDays, "Kept for %d day.", "Kept for %d days.")
    }
}

extension LooksPage.Look {
    init(_ visit: Visit, _ look: WhoLooked.Look) {
        let (first, last) = (visit.format.time(look.firstAt), visit.format.time(look.lastAt))
        time = first == last ? first : "\(first)–\(last)"
        who = look.name?.full ?? visit.tr("Somebody who has left")
        role = look.asGuardian
            ? visit.tr(InvitationKind.family.text)
            : look.roles.isEmpty ? visit.tr("staff") : look.roles.map { visit.tr($0.english) }.joined(separator: ", ")
        what = visit.tr(LookSection.english(look.permission, service: look.service))
        times = look.times
        often = look.times > 1 ? visit.trn(look.times, "%d time", "%d times") : nil
        (firstAt, lastAt) = (look.firstAt, look.lastAt)
        viewerID = look.viewerID
        permission = look.permission
    }
}

/// Months as the address names them: `2026-11`.
enum LooksMonth {
    static func first(of day: Kernel.Day) -> Kernel.Day { day - (day.day - 1) }
    static func text(_ day: Kernel.Day) -> String { String(day.iso.prefix(7)) }
    /// - Returns: the first day of the month; nil for what names none.
    static func day(_ text: String) -> Kernel.Day? { Kernel.Day("\(text)-01") }
    static func days(of first: Kernel.Day) -> ClosedRange<Kernel.Day> { first...(Self.first(of: first + 31) - 1) }
}
