import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Web

/// The page of a trip: what it is, each own child's answer, and for the staff all answers. Opening it never answers.
struct TripPage: Page {
    /// What the form before this page has done.
    enum Outcome: String, Sendable, CaseIterable {
        case published, saved, askedAgain, answered, reminded, corrected, stillRefused
    }

    static let template = "trips/show"
    static let done: Input<Outcome> = Input.choice("done", of: Outcome.allCases)
    let title: String
    let section = "announcements"
    let note: String
    let done: String?
    let cancelled: String?
    let when: String
    let destination: String
    /// Nil for a pupil, and for an adult to whom money is closed (AC-06).
    let price: String?
    /// Nil for a pupil, who is asked nothing.
    let deadline: String?
    let cancelsMeals: Bool
    let notes: String
    /// What was changed and when, oldest first.
    let changes: [String]
    /// The number of the dates, place and price, which an answer sends back.
    let terms: Int
    let children: [TripChildView]
    let answers: TripAnswersView?
    /// Whom the school has named to lead it in its author's place.
    let leader: String?
    /// Only for the school's management, while the trip can be changed.
    let leaderForm: LeaderForm?

    static func after(_ outcome: Outcome, _ trip: UUID) -> Answer {
        .seeOther(Routes.address("/notifier/trips/{trip}", trip, query: ["done": outcome.rawValue]))
    }
}

extension TripPage {
    private struct Reading: Sendable {
        let trip: Trip
        let family: TripFamily
        let roll: TripRoll?
        let links: StaffLinks
        let isTold: Bool
        let author: String?
        let leader: String?
        let leaders: LeaderForm.Choice?

        init(for visit: Visit, in tx: borrowing Transaction) throws {
            let viewer: Viewer = visit.viewer
            let powers: Powers = try Directory.powers(of: viewer, about: [], at: visit.now, on: visit.today, in: tx)
            guard let trip = try Trip.one(visit.uuid("trip"), by: viewer.personID, in: tx) else {
                throw Problem.notFound
            }
            let told: Announcement = trip.announcement
            let staff: TripStaff? = try TripStaff(viewer, of: trip, in: tx)
            let family: TripFamily = try TripFamily(of: viewer, powers, on: trip, at: visit.now, in: tx)
            isTold =
                try !told.isWithdrawn
                && (!family.children.isEmpty || !told.audiences.isDisjoint(with: Audience.all(with: viewer, at: visit.now, in: tx)))
            guard isTold || staff != nil else { throw Problem.notFound }
            self.trip = trip
            self.family = family
            roll = try staff.map { try TripRoll(of: trip, for: $0, at: visit.now, in: tx) }
            let listed: [UUID] = roll?.pupils.map(\.record.id) ?? []
            links = listed.isEmpty ? StaffLinks(visit, powers: powers) : try StaffLinks(visit, pupils: listed, in: tx)
            author = try Directory.person(told.writtenBy, in: tx)?.name.full
            leader = try trip.question.ledBy.flatMap { try Directory.person($0, in: tx) }?.name.full
            leaders = try staff != nil && trip.mayChange(at: visit.now) ? LeaderForm.Choice(for: told, viewer, in: tx) : nil
        }
    }

    init(for visit: Visit, _ database: Database, _ catalogue: Catalogue, errors: FieldErrors? = nil) async throws {
        let read: Reading = try await database.read { try Reading(for: visit, in: $0) }
        let trip: Trip = read.trip
        visit.shows(school: trip.announcement.schoolID)
        let reader: UUID = visit.viewer.personID
        if read.isTold, trip.announcement.readAt == nil, trip.announcement.writtenBy != reader, visit.method != .head {
            try await Announcement.noteOpened(trip.id, by: reader, at: visit.now, database)
        }
        let sent = try await FormRenderer(for: visit, errors: errors)
        let fresh = FormRenderer(for: visit, typed: nil)
        // A refused answer names its child in the path; a refused paper names none.
        let refused: UUID? = try? visit.uuid("child")
        let isOfLeader: Bool = sent.errors[Leadership.input] != nil
        let seesPrice: Bool = read.roll != nil || read.family.children.contains { $0.mayAnswer || $0.seesMoney }
        let price: Money = trip.plan.price
        let words: Words = visit.words(catalogue, zone: trip.zone)
        let changes: [String] = trip.revisions.map {
            "\(words.format.date(trip.zone.day(of: $0.madeAt))). "
                + ($0.sentences(words, showsPrice: seesPrice) + $0.consentQuotation(words)).joined(separator: " ")
        }
        self.init(
            title: trip.announcement.title,
            note: [visit.posted(trip.announcement.publishedAt), read.author].compactMap(\.self).joined(
                separator: " · "),
            done: visit.query(Self.done).map { Self.sentence($0, visit) },
            cancelled: trip.isCancelled
                ? visit.tr("The trip is cancelled.")
                : trip.announcement.isWithdrawn ? visit.tr("It was taken back: nobody else sees it.") : nil,
            when: trip.plan.when(visit.format), destination: trip.plan.destination,
            price: seesPrice ? price > .zero ? visit.format.money(price) : visit.tr("free of charge") : nil,
            deadline: visit.viewer.isPupil ? nil : trip.closing(visit.format),
            cancelsMeals: trip.plan.cancelsMeals && !trip.isCancelled, notes: trip.plan.notes, changes: changes, terms: trip.terms,
            children: read.family.children.map {
                TripChildView($0, of: read.family, on: trip, $0.record.id == refused ? sent : fresh, words)
            },
            answers: read.roll.map { TripAnswersView($0, read.links, refused == nil && !isOfLeader ? sent : fresh) },
            leader: read.leader,
            leaderForm: read.leaders.map {
                LeaderForm($0, at: Routes.address("/notifier/trips/{trip}/leader", trip.id), isOfLeader ? sent : fresh)
            })
    }

    private static func sentence(_ outcome: Outcome, _ visit: Visit) -> String {
        switch outcome {
        case .published: visit.tr("It is published, and the parents are asked.")
        case .saved: visit.tr("Changes saved.")
        case .askedAgain: visit.tr("It is saved, and the parents are asked again.")
        case .corrected: visit.tr("It is saved. The answers still count, and the families are told what has changed.")
        case .stillRefused: visit.tr("The paper is entered, but the child does not go until the parent who refused changes that answer.")
        case .answered: visit.tr("Your answer is saved.")
        case .reminded: visit.tr("Those who have not answered are reminded.")
        }
    }
}

extension Visit {
    /// «Белова Анна Ивановна, вчера, 16:05, в кабинете», by the clock of the trip's school.
    func signature(of answer: TripAnswer, on trip: Trip, _ people: [UUID: PersonRecord]) -> String {
        let who: String = people[answer.answeredBy]?.name.full ?? KeptBook.nobody
        let day: String = format.date(trip.zone.day(of: answer.answeredAt), thisYear: today.year)
        let moment = "\(day), \(trip.zone.timeOfDay(of: answer.answeredAt).text)"
        return answer.isOnPaper
            ? tr("on paper; entered %@, %@", moment, who) : tr("%@, %@, online", who, moment)
    }
}
