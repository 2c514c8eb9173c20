import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// What a set of guardians' letters is told from.
struct LetterMaterial: Sendable {
    struct Child: Sendable {
        let record: ChildRecord
        let sharing: Sharing
        var hasMessages: Bool = false
    }

    /// What a letter shows beside the notices.
    enum Days: Sendable {
        case day(DayMaterial)
        case week(WeekMaterial)
    }

    /// Nil when the readers have no children.
    let days: Days?
    /// The report cards of the children who have a new mark for a period.
    let cards: [UUID: ReportCard]
    private let families: [UUID: [Child]]
    private let changes: [UUID: [(notice: Notice, changedAt: Date)]]
    private let earlierStates: [UUID: [EarlierState]]
    private let unheard: UnheardHomeDays
    private let schools: [UUID: SchoolRecord]
    private let staffRoles: [UUID: [RoleHeld]]
    private let staffChanges: [(notice: StaffNotice, changedAt: Date)]
    let staffNames: StaffNames
    private let announcements: LetterAnnouncements

    /// - Parameter week: the days of which weekly letters tell; nil for daily ones.
    init(of guardians: [DueGuardian], on day: Day, week: ClosedRange<Day>?, until: Date, now: Date, in tx: borrowing Transaction) throws {
        // ID-38: no letter tells of a child without the consent that it stands on.
        let grants = try LetterConsents.grants(of: guardians.map(\.personID), on: day, in: tx)
        let granted: [ChildRecord] = try Directory.children(Array(Set(grants.map(\.childID))), in: tx)
        let ownSchools: [SchoolRecord] = try Directory.schools(granted.map(\.schoolID), in: tx)
        let closed: [UUID] = ownSchools.filter { $0.isClosed(on: day) }.map(\.id)
        let all: [ChildRecord] = granted.filter { !closed.contains($0.schoolID) }
        // The daily letter still tells of the day on which a child was withdrawn.
        let children: [ChildRecord] = try week == nil ? Itinerary.attending(all, on: day, in: tx) : all.filter { !$0.hasLeft }
        let known = Dictionary(children.map { ($0.id, $0) }, uniquingKeysWith: { first, _ in first })
        let since = guardians.map(\.since).min() ?? until
        if children.isEmpty {
            (changes, days) = ([:], nil)
        } else if let week {
            changes = Dictionary(
                grouping: try Notice.of(children.map(\.id), within: week, orChangedAfter: since, in: tx), by: \.notice.childID)
            days = .week(try WeekMaterial(of: children, week: week, sentOn: day, to: guardians.map(\.personID), in: tx))
        } else {
            changes = Dictionary(
                grouping: try Notice.changes(of: children.map(\.id), after: since, upTo: until, in: tx), by: \.notice.childID)
            days = .day(try DayMaterial(of: children, on: day, lettersTo: guardians.map(\.personID), in: tx))
        }
        let notices: [Notice] = changes.values.joined().map(\.notice)
        let ofDay: [Notice] = if case .day(let material) = days { children.flatMap { material.notices(of: $0.id) } } else { [] }
        let notes: [AbsenceNote] = if case .day(let material) = days { children.flatMap { material.lessons.notes(about: $0) } } else { [] }
        let bans: GiverRights = try Sharing.bans(of: guardians.map(\.personID), for: notices + ofDay, notes: notes, in: tx)
        let zones: [UUID: SchoolZone] = Dictionary(ownSchools.map { ($0.id, $0.zone) }) { $1 }
        var families: [UUID: [Child]] = [:]
        for (guardian, child, topics) in grants {
            guard let record = known[child] else { continue }
            let today: Day = (zones[record.schoolID] ?? .moscow).day(of: now)
            let sharing: Sharing = Sharing(guardianWith: topics).limited(by: bans, of: guardian, about: child, today: today)
            families[guardian, default: []].append(Child(record: record, sharing: sharing, hasMessages: topics.contains(.messages)))
        }
        self.families = families.mapValues { family in family.sorted { $0.record.precedes(sibling: $1.record) } }
        cards = try ReportCard.of(notices, on: day, in: tx)
        earlierStates = try EarlierState.all(of: notices, in: tx)
        unheard = try UnheardHomeDays(among: notices, readers: grants.map { (person: $0.guardianID, child: $0.childID) }, in: tx)
        staffRoles = try Directory.roles(of: Set(guardians.filter(\.hasRoles).map(\.personID)), in: tx).filter { !$0.value.isEmpty }
        let staffSchools = Array(Set(staffRoles.values.joined().map(\.schoolID)))
        let moves = staffSchools.isEmpty ? [] : try StaffNotice.changes(at: staffSchools, after: since, upTo: until, in: tx)
        let unnamed = try LetterConsents.takenBack(among: moves.map(\.notice.childID), in: tx)
        staffChanges = moves.filter { !unnamed.contains($0.notice.childID) }
        staffNames = try StaffNames(for: staffChanges.map(\.notice), in: tx)
        announcements = try LetterAnnouncements(
            for: grants.filter { $0.topics.contains(.messages) }.compactMap { grant in known[grant.childID].map { (grant.guardianID, $0) } },
            staffRoles, after: since, upTo: until, on: day, at: max(now, until), in: tx)
        let attended: [UUID] = if case .week(let material) = days { children.flatMap(material.schools(of:)) } else { [] }
        schools = Dictionary(
            try Directory.schools(Array(Set(children.map(\.schoolID) + attended + staffSchools)), in: tx).map { ($0.id, $0) },
            uniquingKeysWith: { first, _ in first })
    }

    func children(of guardian: UUID) -> [Child] { families[guardian] ?? [] }

    /// The earliest next school day of these children; nil in a weekly letter.
    func nextSchoolDay(of children: [Child]) -> Day? {
        guard case .day(let material) = days else { return nil }
        return children.compactMap { material.lessons.nextSchoolDay(of: $0.record) }.min()
    }

    func modules(of child: Child) -> ConnectedModules { ConnectedModules(schools[child.record.schoolID]?.modules ?? []) }

    /// Those of the children's schools that keep their marks elsewhere (BS-2).
    var schoolsWithoutMarks: Set<UUID> { Set(schools.values.filter { !$0.keepsMarks }.map(\.id)) }

    func zone(of child: Child) -> SchoolZone { schools[child.record.schoolID]?.zone ?? .moscow }

    /// What changed about a child since a letter, oldest first, as far as its reader may know it. A week is told whole, whenever
    /// and however its notices came.
    func changed(of child: Child, for reader: UUID, since: Date, week: ClosedRange<Day>?) -> [Notice] {
        let modules = modules(of: child)
        func tells(_ notice: Notice) -> Bool {
            switch days {
            case .day(let material): material.tells(notice, of: child.record)
            case .week(let material) where ConnectedModules.isOfGradebook(notice):
                schools[notice.schoolID ?? material.school(of: child.record, on: notice.day)]?.keepsMarks ?? true
            default: modules.tells(notice)
            }
        }
        return (changes[child.record.id] ?? []).filter { notice, changedAt in
            changedAt > since || !notice.isEnded && week?.contains(notice.day) == true
        }.map(\.notice).filter { child.sharing.shows($0) && tells($0) }.compactMap { (notice: Notice) -> Notice? in
            // What came and was taken back between two letters was never told of.
            notice.isEnded ? notice.withdrawal(after: since, earlierStates[notice.id] ?? []) : unheard.told(notice, to: reader)
        }.map(child.sharing.told)
    }

    /// Whether anything has changed about a reader's children since his last daily letter.
    func hasUntold(for guardian: DueGuardian) -> Bool {
        let reader: UUID = guardian.personID
        guard guardian.week == nil else { return false }
        return children(of: reader).contains { !changed(of: $0, for: reader, since: guardian.since, week: nil).isEmpty }
    }

    /// Who came and went in the classes and schools of one of the staff since a letter, oldest first.
    func comings(for person: UUID, since: Date) -> [StaffNotice] {
        guard let roles = staffRoles[person] else { return [] }
        return StaffNotice.unique(staffChanges.filter { $0.changedAt > since }.map(\.notice), for: roles)
    }

    /// What was announced to somebody since a letter and he has not read, oldest first.
    func announced(to person: UUID, since: Date) -> [Announcement] { announcements.told(person).filter { $0.toldAt > since } }

    /// Returns what is open for a reader, the most urgent first. An announcement that is only to be read is told once, by `announced`.
    ///
    /// - Parameter withNames: whether a question names its children, and messages their senders.
    func openMatters(of guardian: DueGuardian, withNames: Bool = false, _ words: Words) -> [OpenMatter] {
        let reader: UUID = guardian.personID
        let children: [Child] = children(of: reader).filter { guardian.hears(of: $0.record.schoolID) }
        let asking: [Announcement] = announcements.asking(reader)
        let unread: [Announcement] = announced(to: reader, since: guardian.since).filter { one in !asking.contains { $0.id == one.id } }
        let ofFamily: [OpenMatter] = FamilyMatters(
            announcements: (asking + unread).filter { guardian.hears(of: $0.schoolID) },
            namedChildren: withNames && children.count > 1 ? children.map(\.record) : [],
            cards: announcements.cards(for: reader), accounts: Set(children.filter(\.sharing.money).map(\.record.id)),
            zones: schools.mapValues(\.zone), words: words
        ).all.filter { $0.isAsked || $0.childID != nil }
        let ofChildren: [OpenMatter] = children.flatMap { openMatters(about: $0, for: reader, words) }.sorted { $0.kind < $1.kind }
        // An address that only some of the family's schools have must not learn who writes from the others.
        let namesSenders: Bool = withNames && children.count == self.children(of: reader).count
        return ofChildren + ofFamily
            + OpenMatter.messages(count: guardian.unreadMessages, from: namesSenders ? guardian.unreadFrom : [], words)
    }

    private func openMatters(about child: Child, for reader: UUID, _ words: Words) -> [OpenMatter] {
        let record: ChildRecord = child.record
        let known: (standing: ChildStanding, representatives: [UUID], itinerary: Itinerary)
        switch days {
        case nil: return []
        case .day(let day): known = (day.standing(of: record.id), day.representatives(of: record.id), day.lessons.itinerary(of: record))
        case .week(let week): known = (week.own(of: record).standing, week.own(of: record).representatives, week.itinerary(of: record))
        }
        let rights: ChildMatters.Reader = ChildMatters.Reader(
            id: reader, sharing: child.sharing, isRepresentative: known.representatives.contains(reader),
            mayWriteMessages: child.hasMessages)
        return ChildMatters(
            child: record, reader: rights, standing: known.standing, modules: modules(of: child), itinerary: known.itinerary,
            words: Words(catalogue: words.catalogue, language: words.language, zone: zone(of: child))
        ).all
    }

    func schools(of children: [Child], and notices: [StaffNotice]) -> String {
        Set(children.map(\.record.schoolID) + notices.map(\.schoolID)).compactMap { schools[$0]?.name }.sorted().joined(separator: ", ")
    }
}
