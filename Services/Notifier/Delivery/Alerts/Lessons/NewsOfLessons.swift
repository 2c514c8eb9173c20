import Directory
import Events
import Foundation
import Kernel
import Postgres

/// Notifies families of a lesson cancelled or moved up to the next school day, and of later changes to that lesson.
///
/// A child has at most one active notice for a lesson. A move between two days comes in the events of both, in any
/// order: the second finds the notice of the first.
struct NewsOfLessons {
    /// How many days back earlier notices of a lesson are searched; more than Journal publishes ahead.
    private static let memory = 14

    private struct Key: Hashable {
        let child: UUID
        let lesson: UUID
    }

    private struct Reader: Hashable {
        let key: Key
        let person: UUID
        let channel: String
    }

    private let changes: ChangesOfDay
    private let zone: SchoolZone
    private let now: Date
    /// The class's next day with a lesson that is held.
    private let nextSchoolDay: Day
    private var today: Day { zone.day(of: now) }

    /// Writes the notices and plans the alerts for changed days.
    ///
    /// - Parameter days: sorted by class, so that all instances take their locks in one order.
    static func tell(_ days: [ChangesOfDay], at now: Date, in tx: borrowing Transaction) throws {
        for changes in days where changes.isNews || !changes.removed.isEmpty {
            // Two copies may have the two days of one move.
            try lock(changes.event.classID, in: tx)
            let zone: SchoolZone = try Directory.zone(of: changes.event.schoolID, in: tx)
            let next: Day? = try tx.first(
                """
                select day from class_day where class_id = \(changes.event.classID) and day > \(zone.day(of: now))
                    and lessons @? '$[*] ? (@.isCancelled == false)'
                order by day limit 1
                """, as: Day.self)
            let last: Day = next ?? zone.day(of: now) + WhatComes.reach
            try NewsOfLessons(changes: changes, zone: zone, now: now, nextSchoolDay: last).tell(in: tx)
        }
    }

    /// Ends the notices of single lessons on days that a period at home has just taken whole, so that a family gets one alert.
    ///
    /// The lessons and the calendar come through different queues, in either order.
    static func takeBack(coveredBy news: [Notice], _ school: HomeDaysOfSchool, in tx: borrowing Transaction) throws {
        let pupils: [UUID] = news.filter { $0.homeDaysNews?.isCorrection == false }.map(\.childID).withoutRepeats
        guard !pupils.isEmpty else { return }
        let classes: [UUID] = pupils.flatMap { pupil in
            (0...WhatComes.reach).compactMap { school.classID(of: pupil, on: school.today + $0) }
        }
        for id in Set(classes).sorted() { try lock(id, in: tx) }
        let covered: [Notice] = try Notice.of(pupils, kind: .lesson, since: school.today - memory, in: tx).filter { notice in
            guard !notice.isEnded, let lesson = notice.lesson, lesson.state == .cancelled, lesson.day >= school.today,
                let home = school.classID(of: notice.childID, on: lesson.day)
            else { return false }
            return school.calendar.learningDay(lesson.day, of: home, pupil: notice.childID).isWithoutClassLessons
                || !LessonNumber.isOfMeeting(lesson.number)
                    && school.calendar.suspension(besideOwnLessonsOf: notice.childID, in: home, on: lesson.day) != nil
        }
        try Notice.tell(covered.map { $0.ended(isOld: true) }, in: tx)
    }

    private static func lock(_ schoolClass: UUID, in tx: borrowing Transaction) throws {
        try tx.execute("select pg_advisory_xact_lock(hashtext('lesson_news'), hashtext(\(schoolClass.text)))")
    }

    private func tell(in tx: borrowing Transaction) throws {
        let calendar: SchoolDays = try Directory.schoolDays(of: changes.event.schoolID, in: tx)
        // The day of a course concerns those whose own subject it is.
        let own: [OwnSubject] = calendar.curricula.all.filter { $0.groupID == changes.event.classID && $0.holds(on: changes.event.day) }
        let day: Day = max(changes.event.day, today)
        let listed: [(id: UUID, isMoved: Bool)] = try Itinerary.pupils(in: changes.event.classID, on: day, in: tx)
        let moved: [UUID: [UUID: String]] = try concernedGroups(ofMoved: listed.filter { $0.isMoved }.map { $0.id }, on: day, in: tx)
        let ofClass: [UUID] = listed.filter { !$0.isMoved || moved[$0.id] != nil }.map { $0.id }
        let learners: [UUID] = ofClass + own.flatMap(\.pupilIDs)
        // For the group's other members it is a club, perhaps at another school than their own.
        let isOfGroup: Bool = (changes.added + changes.removed).contains { LessonNumber.isOfMeeting($0.home.number) }
        let members: [ChildRecord] =
            isOfGroup ? try Directory.members(of: changes.event.classID, on: day, in: tx).filter { !learners.contains($0.id) } : []
        let pupils: [UUID] = learners + members.map(\.id)
        let earlier = try Notice.of(pupils, kind: .lesson, since: today - Self.memory, in: tx)
        let latest = Dictionary(earlier.compactMap { notice in Self.key(of: notice).map { ($0, notice) } }) { $1 }
        let fresh = changes.added + changes.restored
        let groups = try fresh.allSatisfy { $0.groupID == nil } ? [:] : Directory.groups(beside: pupils, on: changes.event.day, in: tx)
        let parts: [UUID: GroupRecord] = try Directory.groups(fresh.compactMap(\.groupID).withoutRepeats, in: tx)
        var notices: [Notice] = []
        for child in pupils {
            for change in changes.removed where !fresh.contains(where: { $0.lessonID == change.lessonID }) {
                let last = latest[Key(child: child, lesson: change.lessonID)]
                if let last, !last.isEnded, last.lesson?.state == change.state { notices.append(last.ended(isOld: !changes.isNews)) }
            }
            for change in fresh {
                let last = latest[Key(child: child, lesson: change.lessonID)]
                if let last, !last.isEnded {
                    if last.lesson?.state == change.state { continue }
                    notices.append(last.ended(isOld: !changes.isNews))
                }
                let joined: [UUID: String] = moved[child] ?? groups[child] ?? [:]
                guard changes.isNews, joined.hasLesson(in: change.subject, of: change.groupID) else { continue }
                if let member = members.first(where: { $0.id == child }) {
                    let home: UUID? = member.schoolID == changes.event.schoolID ? member.classID : nil
                    let isKeptAway: Bool = home.map { calendar.learningDay(change.home.day, of: $0, pupil: child).keepsFromClubs } ?? false
                    if !isKeptAway, let told = notice(of: change, for: child, after: last) { notices.append(told) }
                    continue
                }
                guard !calendar.curricula.exempts(child, from: change.subject, in: change.groupID, on: change.home.day) else { continue }
                // A period at home has its own alert.
                let isCovered: Bool = change.hours.allSatisfy {
                    calendar.learningDay($0.day, of: changes.event.classID, pupil: child).isWithoutClassLessons
                        || calendar.suspension(besideOwnLessonsOf: child, in: changes.event.classID, on: $0.day) != nil
                }
                guard !isCovered else { continue }
                let part: GroupRecord? = SubgroupNames.group(toName: change.groupID, of: change.subject, asMemberOf: joined)
                    .flatMap { parts[$0] }
                if let told = notice(of: change, in: part, for: child, after: last) { notices.append(told) }
            }
        }
        guard !notices.isEmpty else { return }
        try Notice.tell(notices, in: tx)
        let heard = try Self.lastHeard(of: earlier, in: tx)
        try PlanAlerts.plan(notices, at: now, in: tx) { notice, person, channel in
            // Whoever was told nothing goes by the timetable.
            let known = Self.key(of: notice).flatMap { heard[Reader(key: $0, person: person, channel: channel.rawValue)] } ?? .restored
            return known != notice.lesson?.state
        }
        LiveFeed.touch(notices.map(\.childID), in: tx)
    }

    /// Returns those of the pupils moved during a day who have the class's lessons on it, each with his groups there.
    private func concernedGroups(ofMoved pupils: [UUID], on day: Day, in tx: borrowing Transaction) throws -> [UUID: [UUID: String]] {
        guard !pupils.isEmpty else { return [:] }
        let children: [ChildRecord] = try Directory.children(pupils, in: tx)
        let material: LessonMaterial = try LessonMaterial(of: children, on: day, in: tx)
        return children.reduce(into: [:]) { $0[$1.id] = material.concernedGroups(of: $1, in: changes.event.classID) }
    }

    /// Returns the notice of a change; nil if the lesson is over or after the next school day, unless it corrects a live notice.
    ///
    /// - Parameter part: the subgroup to name beside the subject.
    private func notice(of change: ChangesOfDay.Change, in part: GroupRecord? = nil, for child: UUID, after last: Notice?) -> Notice? {
        func end(_ hour: LessonMove.Hour) -> Date { hour.endsAt.map { zone.date(hour.day, $0) } ?? zone.start(of: hour.day + 1) }
        let isSoon = change.state != .restored && change.hours.contains { $0.day <= nextSchoolDay && end($0) > now }
        let corrected = last?.lesson.flatMap { $0.state != .restored && $0.staleAt > now ? $0 : nil }
        guard isSoon || corrected != nil else { return nil }
        let staleAt = (change.hours.map(end) + [corrected?.staleAt ?? now]).max() ?? now
        let lesson = Notice.ChangedLesson(
            id: change.lessonID, subject: SubgroupNames.subject(change.subject, of: part), day: change.home.day, number: change.home.number,
            state: change.state, staleAt: staleAt)
        // The versions of a lesson's notices give their order; the number between is for ending the last one.
        return Notice(
            id: .v7(at: now), childID: child, schoolID: changes.event.schoolID, day: today, at: now, audience: .family, topic: .diary,
            facts: .lesson(lesson), version: (last?.version ?? 0) + 2)
    }

    private static func key(of notice: Notice) -> Key? { notice.lesson.map { Key(child: notice.childID, lesson: $0.id) } }

    /// Returns the lesson state that was last sent to each recipient on each channel.
    ///
    /// - Parameter notices: each lesson's notices, oldest first.
    private static func lastHeard(of notices: [Notice], in tx: borrowing Transaction) throws -> [Reader: Notice.ChangedLesson.State] {
        guard !notices.isEmpty else { return [:] }
        let told = try tx.rows(
            "select notice_id, person_id, channel from alert where notice_id = any(\(notices.map(\.id))) and state = 'told'",
            as: UUID.self, UUID.self, String.self)
        let byNotice = Dictionary(grouping: told) { notice, _, _ in notice }
        var heard: [Reader: Notice.ChangedLesson.State] = [:]
        for notice in notices {
            guard let key = key(of: notice) else { continue }
            for (_, person, channel) in byNotice[notice.id] ?? [] {
                heard[Reader(key: key, person: person, channel: channel)] = notice.lesson?.state
            }
        }
        return heard
    }
}
