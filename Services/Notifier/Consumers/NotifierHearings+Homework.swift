import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

extension NotifierHearings {
    /// Wakes the pages that these lessons concern, and returns the alerts to plan once the lessons are stored.
    static func followHomework(of lessons: [Received<LessonRecorded>], at now: Date, in tx: borrowing Transaction) throws -> NewsOfHomework
    {
        let near: [Received<LessonRecorded>] = lessons.filter { isNear($0.event.day, now) || $0.event.due.map { isNear($0, now) } == true }
        let pupils: [UUID] = try touchLearners(of: near.map { ($0.event.classID, $0.event.groupID) }, at: now, in: tx)
        let changes: [NewsOfHomework.Change] = near.filter { !$0.isHistory }.map {
            NewsOfHomework.Change(id: $0.event.lessonID, version: $0.version, subject: $0.event.subject)
        }
        return try NewsOfHomework(changes, for: pupils, at: now, in: tx)
    }

    /// Does the same for homework that is set beside a lesson's own.
    static func followHomework(of tasks: [Received<HomeworkChanged>], at now: Date, in tx: borrowing Transaction) throws -> NewsOfHomework {
        let near: [Received<HomeworkChanged>] = tasks.filter { isNear($0.event.due, now) }
        let pupils: [UUID] = try touchLearners(of: near.map { ($0.event.classID, $0.event.groupID) }, at: now, in: tx)
        let changes: [NewsOfHomework.Change] = near.filter { !$0.isHistory }.map {
            NewsOfHomework.Change(id: $0.event.homeworkID, version: $0.version, subject: $0.event.subject)
        }
        return try NewsOfHomework(changes, for: pupils, at: now, in: tx)
    }

    /// Whether a page of today can show homework that is set or due on a day, also across holidays.
    private static func isNear(_ day: Day, _ now: Date) -> Bool {
        abs(SchoolZone.moscow.day(of: now).days(until: day)) <= WhatComes.reach + WhatComes.longestBreak
    }

    /// Wakes the pages of these gradebooks' pupils, and returns those pupils.
    ///
    /// A joint lesson stands in the gradebook of its first class alone, and a course names itself in place of a class.
    private static func touchLearners(of books: [(classID: UUID, groupID: UUID?)], at now: Date, in tx: borrowing Transaction) throws
        -> [UUID]
    {
        guard !books.isEmpty else { return [] }
        let groups: [UUID: GroupRecord] = try Directory.groups((books.map(\.classID) + books.compactMap(\.groupID)).withoutRepeats, in: tx)
        let classes: [UUID] = books.flatMap { book in [book.classID] + (book.groupID.flatMap { groups[$0]?.classIDs } ?? []) }
        let courses: [UUID] = books.map(\.classID).withoutRepeats.filter { groups[$0].map { $0.kind != .wholeClass } ?? false }
        var pupils: [UUID] = try Directory.pupilIDs(ofClasses: Set(classes), in: tx)
        if !courses.isEmpty {
            pupils += try Directory.members(ofGroups: courses, on: SchoolZone.moscow.day(of: now), in: tx).values.joined().map(\.id)
        }
        LiveFeed.touch(pupils, in: tx)
        return pupils
    }
}
