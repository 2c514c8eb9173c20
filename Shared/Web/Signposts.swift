import Directory
import Foundation

/// A user's navigation as one page shows it: the top row, the second row, a phone's bar and the list of all sections.
struct Signposts: Sendable {
    struct Link: Sendable {
        /// The section, or the area that it opens.
        let key: String
        let title: String
        let address: String
        /// The name of the icon's partial.
        let icon: String
        var isCurrent = false
        var holds: String?
        var note: String?
        /// The key of the section's unread counter; nil for a section that has none.
        var unread: String?
        /// What the counter shows, if the page knows it and it is not zero.
        var drawnCount: UnreadCount?
        /// Whether a phone's second row has no room for it.
        var isWideOnly = false
    }

    struct Area: Sendable {
        let key: String
        let title: String
        let icon: String
        let links: [Link]
    }

    /// A member of staff who is a parent has two menus and sees one at a time.
    enum Side: String, Sendable {
        case family
        case work

        static let cookie = "__Host-menu"
    }

    let side: Side
    /// The URL of the first page of the current menu, family or work.
    let start: String
    /// Whether the page belongs to the section of that first page.
    let isAtStart: Bool
    /// The link to the other menu, for a user who has both.
    let otherSide: Link?
    let top: [Link]
    var counted: [Link]
    /// The sections of the open area; empty where it has only one, or where they all stand in the top row.
    let within: [Link]
    /// Where a phone finds the sections that its second row leaves out.
    let restOfArea: String?
    let bar: [Link]
    let areas: [Area]
    /// Whether the page is the list of all sections.
    let isAllCurrent: Bool
    /// Whether the page is one of those that open from the reader's name.
    let isOwnCurrent: Bool
    /// Whether a phone reaches the page through the list of all sections.
    let isBeyondBar: Bool

    /// The most sections of daily work that stand in the top row without areas.
    private static let mostWithoutAreas = 5
    /// The most that fit into a phone's bar beside «Sections» and the «?».
    private static let mostInBar = 4
    /// The longest name of another system that fits into a phone's bar.
    private static let mostLettersInTab: Int = 12
    /// The width of a phone's second row in letters, with `gap` more for each link and `rest` for «More».
    private static let narrowRow = (letters: 46, gap: 2, rest: 7)

    init(for visit: Visit, entries: [Menu.Entry], section own: String, child: UUID?) {
        let host: String? = Navigation.staff.first { $0.section == own }?.tabOf
        let section: String = entries.first { $0.section == host || $0.standsFor == own }?.section ?? own
        let side = Self.side(for: visit, section: section)
        let isFamily = side == .family
        let plan = isFamily ? Menu.shared.areasOfFamilies : Menu.shared.areasAtWork(among: entries)
        let open = Dictionary(entries.map { ($0.section, $0) }, uniquingKeysWith: { first, _ in first })
        func link(_ key: String) -> Link? {
            open[key].map { entry in
                Link(
                    key: key, title: visit.tr(entry.title), address: visit.link(to: entry, for: child), icon: "icons/\(entry.icon)",
                    isCurrent: key == section, holds: isFamily ? entry.holds.map { visit.tr($0) } : nil,
                    note: entry.note.map { visit.tr($0) },
                    unread: entry.isCounted == true ? key : nil)
            }
        }
        let outside: [Link] = Self.outsideLinks(among: entries, visit)
        func linksOfSection(_ key: String) -> [Link] { key == Menu.outsideSection ? outside : [link(key)].compactMap(\.self) }
        let listed = plan.map { (area: $0, links: $0.sections.flatMap(linksOfSection)) }.filter { !$0.links.isEmpty }
        let filled = Self.inRows(listed, open)
        let ofTopRow = filled.filter { $0.area.place == nil }
        let current = filled.first { $0.links.contains(where: \.isCurrent) }
        let first = isFamily ? "home" : FirstPage.first(among: entries, preferring: visit.starts)?.section ?? Navigation.profile.section
        let lead = [link(isFamily ? "home" : "school")].compactMap(\.self)

        // The reader's own work comes first, and the area of his first page opens with it.
        func opening(_ area: Menu.Area, _ links: [Link]) -> Link {
            Link(
                key: area.key, title: visit.tr(area.title), address: (links.first { $0.key == first } ?? Self.firstOwn(links)).address,
                icon: "icons/\(area.icon)", isCurrent: links.contains(where: \.isCurrent))
        }
        let ownAreas: [String] = first == Menu.accountantsSection ? Menu.shared.areasOfAccountant.map(\.key) : []
        func leads(_ area: Menu.Area) -> Bool { area.sections.contains(first) || ownAreas.contains(area.key) }
        let ordered = ofTopRow.filter { leads($0.area) } + ofTopRow.filter { !leads($0.area) }
        let work = lead + ordered.flatMap(\.links)
        let daily = work.filter { open[$0.key]?.isRare != true }
        let isFlat = !isFamily && daily.count <= Self.mostWithoutAreas
        if isFlat {
            let all = daily.filter { $0.key == first } + daily.filter { $0.key != first } + work.filter { open[$0.key]?.isRare == true }
            top = Array(all.prefix(Self.mostWithoutAreas))
        } else {
            top = lead + ordered.flatMap { area, links in Self.spread(links, of: area) ?? [opening(area, links)] }
        }

        let siblings = current.flatMap { $0.links.count > 1 && !(isFlat && $0.area.place == nil) ? $0.links : nil } ?? []
        within = Self.fitted(siblings)
        let isCut = within.contains(where: \.isWideOnly)
        restOfArea = isCut ? current.map { Routes.address("/identity/sections", fragment: $0.area.key) } : nil

        var tabs: [Link] = []
        let topRow = top
        for key in [ownAreas.first ?? first] + (Menu.shared.bars[first] ?? []) + (isFamily ? [] : visit.starts) {
            var tab = topRow.first { $0.key == key && open[key] != nil } ?? link(key)
            if let (area, links) = filled.first(where: { $0.area.key == key }) {
                tab = isFamily ? Self.familyTab(among: links) : opening(area, links)
            }
            if let tab, !tabs.contains(where: { $0.address == tab.address }) { tabs.append(tab) }
        }
        bar = Self.bar(of: tabs, section: section)
        isBeyondBar = !section.isEmpty && !bar.contains(where: \.isCurrent)

        self.side = side
        start = link(first)?.address ?? "/"
        isAtStart = section == first
        otherSide = Self.hasBothSides(visit) ? Self.link(awayFrom: side, visit) : nil
        counted = filled.flatMap(\.links).filter { $0.unread != nil }
        areas = listed.map { Area(key: $0.area.key, title: visit.tr($0.area.title), icon: "icons/\($0.area.icon)", links: $0.links) }
        isAllCurrent = section == "sections"
        isOwnCurrent = current?.area.place == .name
    }

    /// Returns the areas without the sections that stand only in the list of all sections.
    private static func inRows(_ areas: [(area: Menu.Area, links: [Link])], _ entries: [String: Menu.Entry])
        -> [(area: Menu.Area, links: [Link])]
    {
        areas.map { (area: $0.area, links: $0.links.filter { entries[$0.key]?.isOnlyListed != true }) }.filter { !$0.links.isEmpty }
    }

    /// Returns the links to the systems in which the family's schools keep their marks.
    private static func outsideLinks(among entries: [Menu.Entry], _ visit: Visit) -> [Link] {
        entries.filter(\.isOutside).map { entry in
            let holds: String? = entry.holds.map { visit.tr($0) }
            return Link(key: entry.section, title: entry.title, address: entry.address, icon: "icons/diary", holds: holds)
        }
    }

    static func hasBothSides(_ visit: Visit) -> Bool { !visit.viewer.children.isEmpty && !visit.sections.isEmpty }

    /// The side that a page belongs to; where both have its section, the one that the reader was on last.
    static func side(for visit: Visit, section: String) -> Side {
        guard hasBothSides(visit) else { return visit.viewer.isPupil || !visit.viewer.children.isEmpty ? .family : .work }
        if section == StaffSearch.section { return .work }
        // A class teacher reads a pupil's diary at work.
        if case .child(let id) = visit.subject, !visit.viewer.children.contains(where: { $0.id == id }) { return .work }
        let isOfFamilies = section == "home" || Menu.shared.areasOfFamilies.contains { $0.sections.contains(section) }
        let isOfStaff = section == "school" || Menu.shared.areasOfStaff.contains { $0.sections.contains(section) }
        if isOfFamilies != isOfStaff { return isOfFamilies ? .family : .work }
        if visit.ownChildInAddress != nil { return .family }
        return visit.cookie(Side.cookie).flatMap(Side.init(rawValue:)) ?? .work
    }

    /// Returns the first link that stays in Zvonok.
    private static func firstOwn(_ links: [Link]) -> Link { links.first { $0.key != Menu.outsideSection } ?? links[0] }

    /// Returns the tab of an area in a family's bar: a family looks for «Diary» or its region's system, and not for «Studies».
    private static func familyTab(among links: [Link]) -> Link {
        if links[0].key == Menu.outsideSection, links[0].title.count <= mostLettersInTab { return links[0] }
        var tab: Link = firstOwn(links)
        tab.isCurrent = links.contains(where: \.isCurrent)
        return tab
    }

    /// Returns the sections that stand in the top row in place of their area; nil if the area itself stands there.
    private static func spread(_ links: [Link], of area: Menu.Area) -> [Link]? {
        var spread = links.filter { area.spread?.contains($0.key) ?? false }
        guard !spread.isEmpty else { return nil }
        // A section that is not in the top row is found behind the last one that is.
        if !spread.contains(where: \.isCurrent) { spread[spread.count - 1].isCurrent = links.contains(where: \.isCurrent) }
        return spread
    }

    /// Returns the tabs that fit into a phone's bar.
    private static func bar(of tabs: [Link], section: String) -> [Link] {
        var tabs = Array(tabs.prefix(Self.mostInBar))
        // An area gives way to its own section beside it.
        if tabs.contains(where: { $0.key == section }) {
            for place in tabs.indices { tabs[place].isCurrent = tabs[place].key == section }
        }
        return tabs
    }

    /// Returns the link to the first page of the other side.
    private static func link(awayFrom side: Side, _ visit: Visit) -> Link {
        side == .family
            ? Link(key: "work", title: visit.tr("My work"), address: Navigation.start(for: visit), icon: "icons/people")
            : Link(key: "family", title: visit.tr("My children"), address: "/", icon: "icons/people")
    }

    /// Marks the links that a phone's second row has no room for. The current one always has room.
    private static func fitted(_ links: [Link]) -> [Link] {
        func width(_ link: Link) -> Int { link.title.count + (link.note?.count ?? 0) + narrowRow.gap }
        guard links.map(width).reduce(0, +) > narrowRow.letters else { return links }
        var room = narrowRow.letters - narrowRow.rest - links.filter(\.isCurrent).map(width).reduce(0, +)
        return links.map { link in
            guard !link.isCurrent else { return link }
            var link = link
            room -= width(link)
            link.isWideOnly = room < 0
            return link
        }
    }
}
