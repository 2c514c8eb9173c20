import Directory
import Events
import Foundation
import Kernel
import Web

/// A child's next school day, with which the home page leads in the evening. Its homework is `KidBrief.homework`.
struct NextDayView: Encodable, Sendable {
    struct Lesson: Encodable, Sendable {
        let time: String
        let subject: String
        let room: String?
    }

    /// Nil on a pupil's own page.
    let name: String?
    let date: String
    let hours: String
    /// Says that a note of absence covers the day, or a trip some of its lessons.
    let excused: String?
    let changes: [String]
    /// The trips and booked meetings of that day.
    let outings: [AheadView.Line]
    let works: [String]
    /// Filled for the pupil alone.
    let timetable: [Lesson]
    /// Where the canteen says what the child eats on that day.
    let mealsPath: String?

    /// Nil until the child's own day is over: for a pupil with his lessons, for a parent not before the evening.
    init?(_ day: ChildDay, _ words: Words) {
        let time: TimeOfDay = day.zone.timeOfDay(of: day.now)
        let lessons: [LessonSlot] = day.lessons.filter { !$0.isClub }
        guard day.isToday, let next = day.comes.nextDay, lessons.allSatisfy({ $0.endsAt <= time }),
            time >= WhatComes.evening
                || (day.routine == nil ? day.sharing.isPupil || day.timetable.isEmpty : day.sharing.isPupil && day.hasGoneHome)
        else { return nil }
        let told: String = words.hours(of: next)
        name = day.sharing.isPupil ? nil : day.name
        date = words.format.date(next.day)
        hours = told.prefix(1).uppercased() + told.dropFirst()
        let missesLessons: Bool = day.outingsAtHome.filter { $0.kind == .trip }.contains { trip in
            next.timetable.contains {
                day.zone.date(next.day, $0.startsAt) < trip.ends && trip.begins < day.zone.date(next.day, $0.endsAt)
            }
        }
        excused =
            next.isExcused
            ? words.tr("The school knows of the absence on this day")
            : missesLessons ? words.tr("Lessons during the trip are excused") : nil
        changes = words.changes(in: day.comes)
        outings = day.outingsAtHome.filter { $0.touches(next.day, in: day.zone) }.map {
            AheadView.Line(names: nil, text: words.lineOfDay($0), address: day.address(of: $0))
        }
        works = next.works.map { words.tr("class test: %@", words.subjectInSentence($0.subject)) }.withoutRepeats
        let isRemote: Bool = next.homeKind == .remote
        timetable = (day.sharing.isPupil ? next.timetable : []).map {
            Lesson(time: "\($0.startsAt.text)–\($0.endsAt.text)", subject: $0.subject, room: isRemote ? nil : $0.room.map(words.room))
        }
        let eats: Bool = day.sharing.meals && day.modules.has(.canteen) && !next.isExcused && next.homeKind == nil
        mealsPath =
            eats ? Routes.address("/canteen/children/{child}/meals-in-short", day.child.id, query: ["day": next.day]) : nil
    }

    /// «Завтра», «Понедельник»; nil unless a child's next day is shown.
    static func heading(of children: some Sequence<(ChildDay, KidView)>, _ words: Words) -> String? {
        let shown: [ChildDay] = children.filter { _, kid in kid.brief.nextDay != nil }.map { day, _ in day }
        guard let first = shown.first, let next = first.nextSchoolDay else { return nil }
        guard children.allSatisfy({ day, _ in (day.nextSchoolDay ?? next) == next }) else {
            return words.tr("The next school day")
        }
        return next == first.day + 1 ? words.tr("Tomorrow") : words.title(ofDay: next, seenFrom: first.day)
    }
}
