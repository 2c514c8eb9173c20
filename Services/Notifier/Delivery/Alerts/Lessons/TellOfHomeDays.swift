import Directory
import Events
import Foundation
import Kernel
import Postgres

/// Tells families and pupils at once that a period at home is entered, prolonged, ended early or withdrawn (HM-5).
///
/// It compares the calendar and the pupils' stays with what each family knows, so a message that comes again tells nothing.
struct TellOfHomeDays: Sendable {
    let copies: SendCopies

    func calendarsChanged(at schools: [UUID], now: Date, in tx: borrowing Transaction) throws {
        for school in schools.sorted() { try tell(at: school, pupils: nil, now: now, in: tx) }
    }

    /// Follows pupils into and out of the classes that stay at home.
    func placesChanged(of pupils: [UUID], now: Date, in tx: borrowing Transaction) throws {
        guard !pupils.isEmpty else { return }
        let schools: [UUID] = try tx.rows(
            """
            select school_id from \(Directory.calendars) c
            where school_id = any(array(select s.school_id from \(Directory.allStays) s where s.person_id = any(\(pupils))))
                and days ->> 'homePeriods' is not null
            union select school_id from home_days_told where child_id = any(\(pupils)) order by 1
            """, as: UUID.self)
        for school in schools { try tell(at: school, pupils: pupils, now: now, in: tx) }
    }

    /// - Parameter pupils: those whose places have changed; nil when the calendar has.
    private func tell(at school: UUID, pupils: [UUID]?, now: Date, in tx: borrowing Transaction) throws {
        try tx.execute("select pg_advisory_xact_lock(hashtext('home_days'), hashtext(\(school.text)))")
        let known: [KnownHomeDays.Key: KnownHomeDays] = try KnownHomeDays.all(at: school, of: pupils, in: tx)
        let present: HomeDaysOfSchool = try HomeDaysOfSchool(school, of: pupils, informed: known.keys.map(\.child), at: now, in: tx)
        var changed: [KnownHomeDays.Key] = []
        var rows: [KnownHomeDays] = []
        var notices: [Notice] = []
        var replaced: [UUID] = []
        for key in Set(known.keys).union(present.days.keys) {
            if let earlier = known[key], present.lacksFacts(toJudge: earlier) { continue }
            let change: HomeDaysChange = HomeDaysChange(known: known[key]?.days, present: present.days[key])
            guard !change.isUnchanged else { continue }
            var noticeID: UUID? = known[key]?.noticeID
            let news: HomeDaysNews? = present.news(of: change, key, isOrdered: pupils != nil)
            if let earlier = noticeID, change.firstChangedDay(from: present.today) != nil { replaced.append(earlier) }
            var announcedAt: Date? = known[key]?.announcedAt
            if var news {
                // News that an order has taken only some of the days away is all that the family gets, so everybody needs it.
                let isPartial: Bool = news.change == .left && change.present != nil
                if let announcedAt, now < announcedAt + UnheardHomeDays.unseen, news.change != .entered, !isPartial {
                    news.announcedAt = announcedAt.timeIntervalSince1970.rounded(.down)
                }
                if known[key] == nil { announcedAt = now }
                let id: UUID = .v7(at: now)
                noticeID = id
                notices.append(
                    Notice(
                        id: id, childID: key.child, schoolID: school, day: present.today, at: now, audience: .family, topic: .diary,
                        facts: .homeDays(news), version: 1))
            }
            changed.append(key)
            if let days = change.present { rows.append(KnownHomeDays(key: key, days: days, noticeID: noticeID, announcedAt: announcedAt)) }
        }
        guard !changed.isEmpty else { return }
        try KnownHomeDays.replace(changed, with: rows, at: school, in: tx)
        try NewsOfLessons.takeBack(coveredBy: notices, present, in: tx)
        // An alert that still waits would tell what no longer holds.
        try Notice.tell(Notice.these(replaced, in: tx).map { $0.ended(isOld: true) } + notices, in: tx)
        try PlanAlerts.plan(notices, at: now, in: tx)
        try tellPupils(notices, at: school, now: now, in: tx)
        LiveFeed.touch(changed.map(\.child), in: tx)
    }

    /// A pupil subscribes to no alerts about himself, so he gets the news as he gets the school's announcements.
    private func tellPupils(_ notices: [Notice], at school: UUID, now: Date, in tx: borrowing Transaction) throws {
        guard !notices.isEmpty, let name = try Directory.school(school, in: tx)?.name else { return }
        for case (let news?, let own) in Dictionary(grouping: notices, by: \.homeDaysNews) {
            var said: SendCopies.Said = SendCopies.Said(
                id: .v7(at: now), kind: .announcement, title: "", text: "", from: name, school: school, place: "/")
            said.heading = { words, _ in words.headline(news).asSentence }
            said.note = { $0.line(news) + "." }
            said.isPressing = news.isPressing
            try copies.send(said, to: own.map(\.childID).withoutRepeats, at: now, in: tx)
        }
    }
}
