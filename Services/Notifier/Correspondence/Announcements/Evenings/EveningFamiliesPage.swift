import Directory
import Foundation
import Kernel
import Postgres
import Web

/// The organiser's view of an evening: who has booked, who is silent, and how full each teacher is.
struct EveningFamiliesPage: Page {
    struct Part: Encodable, Sendable {
        let name: String
        let count: String
        let answered: String
        /// Who has said that he will not book, or has given up what he had.
        let declined: String
        let silent: String
    }

    struct Teacher: Encodable, Sendable {
        let id: UUID
        let name: String
        let note: String
        /// Whether an organiser has taken him off the evening.
        let isRemoved: Bool
    }

    /// For how many children the families have just been reminded.
    static let reminded: Input<Int?> = Input.whole("reminded", in: 0...100_000).optional
    static let template = "evenings/families"
    let title: String
    var section = "announcements"
    let about: String
    let evening: String
    let when: String
    let done: String?
    /// How many pupils have a meeting or a place on a waiting list.
    let booked: Int
    let all: Int
    let classes: [Part]
    let isOneClass: Bool
    let teachers: [Teacher]
    /// The address that takes a teacher off the evening or puts him back; nil once it is over.
    let removal: String?
    /// When the silent were last reminded.
    let remindedAt: String?
    /// The silent pupils whose parents the reminder did not reach.
    let unreached: String?
    /// The address that reminds the silent; nil if there are none, booking is over, or that was lately done.
    let reminder: String?
    let cancellation: Confirmation?
    /// Whom the school has named to lead it in its author's place.
    let leader: String?
    /// Only for the school's management, until the evening is over.
    let leaderForm: LeaderForm?
}

extension EveningFamiliesPage.Teacher {
    fileprivate init(
        _ person: PersonRecord, _ offer: EveningOffer, at evening: Evening, _ meetings: [EveningMeeting], _ waits: [EveningWait],
        _ visit: Visit
    ) {
        let taken: Int = meetings.count { $0.pair.teacher == person.id }
        let waiting: Int = waits.count { $0.pair.teacher == person.id }
        let load: [String?] = [
            visit.tr("booked: %@ of %@", taken, evening.slots.count(where: offer.offers)),
            waiting > 0 ? visit.tr("on the waiting list: %@", waiting) : nil,
            offer.place(visit),
        ]
        let hindrance: String? = offer.hindrance(during: evening.hours, visit)
        let parts: [String?] = (offer.misses(evening) ? [visit.tr("will not be there")] : load) + [hindrance]
        self.init(
            id: person.id, name: person.name.full, note: parts.compactMap(\.self).joined(separator: " · "), isRemoved: offer.isRemoved)
    }
}

extension EveningFamiliesPage {
    init(for visit: Visit, _ database: Database, errors: FieldErrors = FieldErrors()) async throws {
        let form = try await FormRenderer(for: visit, errors: errors)
        self = try await database.read { try EveningFamiliesPage(form, in: $0) }
    }

    private init(_ form: FormRenderer, in tx: borrowing Transaction) throws {
        let visit: Visit = form.visit
        let evening: Evening = try Evening.one(visit.uuid("evening"), in: tx)
        visit.shows(school: evening.schoolID)
        guard !evening.isCancelled, try evening.isOrganised(by: visit.viewer, in: tx) else { throw Problem.notFound }
        let pupils: [ChildRecord] = try evening.pupils(in: tx)
        let meetings: [EveningMeeting] = try EveningMeeting.all(of: evening, in: tx)
        let waits: [EveningWait] = try EveningWait.all(at: [evening.id], in: tx)
        let answered: Set<UUID> = Set((meetings.map(\.pair) + waits.map(\.pair)).map(\.child))
        let decided: Set<UUID> = try evening.answered.subtracting(EveningMeeting.strandedChildren(at: evening, in: tx))
        let offers = try EveningOffers(at: [evening.id], in: tx)
        let teachers: [PersonRecord] = try Directory.people(
            EveningTeachers(of: pupils, on: evening.day, in: tx).all
                .union(meetings.map(\.pair.teacher) + offers.said.filter(\.isRemoved).map(\.teacher)).sorted(), in: tx
        ).values.sortedByName { NameOrder($0.name, id: $0.id) }
        func names(_ some: [ChildRecord]) -> String {
            some.compactMap(\.name?.listed).sortedByName().joined(separator: ", ")
        }
        let classes: [Part] = Set(pupils.compactMap(\.className)).sorted().map { name in
            let own: [ChildRecord] = pupils.filter { $0.className == name }
            let booked: [ChildRecord] = own.filter { answered.contains($0.id) }
            return Part(
                name: name.text, count: visit.tr("booked: %@ of %@", booked.count, own.count), answered: names(booked),
                declined: names(own.filter { !answered.contains($0.id) && decided.contains($0.id) }),
                silent: names(own.filter { !decided.contains($0.id) }))
        }
        let booked: Int = pupils.count { answered.contains($0.id) }
        let told: Announcement? = try Announcement.one(evening.id, by: visit.viewer.personID, in: tx)
        let leaders: LeaderForm.Choice? = try told.flatMap { try LeaderForm.Choice(for: $0, visit.viewer, in: tx) }
        let question: Question? = told?.question
        let mayRemind: Bool = question?.mayRemind(at: visit.now) == true
        self.init(
            title: visit.tr("Who has booked"), about: evening.title, evening: evening.address,
            when: evening.when(visit.format),
            done: visit.query(Self.reminded).map { visit.tr("Families reminded: %@.", $0) },
            booked: booked, all: pupils.count, classes: classes, isOneClass: classes.count == 1,
            teachers: teachers.map { Teacher($0, offers.of($0.id, at: evening.id), at: evening, meetings, waits, visit) },
            removal: evening.isAhead(at: visit.now) ? Routes.address("/notifier/evenings/{evening}/teachers", evening.id) : nil,
            remindedAt: question?.remindedAt.map {
                visit.tr("The last reminder was sent %@.", visit.format.moment($0, now: visit.now))
            },
            unreached: try UnreachedPupils(of: question, at: visit.now, in: tx).names(among: pupils.filter { !decided.contains($0.id) }),
            reminder: mayRemind && pupils.contains { !decided.contains($0.id) }
                ? Routes.address("/notifier/evenings/{evening}/reminder", evening.id) : nil,
            cancellation: evening.isAhead(at: visit.now)
                ? Confirmation(
                    id: "cancel", button: visit.tr("Cancel the evening"), heading: visit.tr("Cancel all the meetings?"),
                    sentence: visit.tr("Families and teachers are told. This cannot be undone."),
                    action: Routes.address("/notifier/evenings/{evening}/end", evening.id),
                    decision: visit.tr("Cancel the evening")) : nil,
            leader: try evening.ledBy.flatMap { try Directory.person($0, in: tx) }?.name.full,
            leaderForm: (evening.isAhead(at: visit.now) ? leaders : nil).map {
                LeaderForm($0, at: Routes.address("/notifier/evenings/{evening}/leader", evening.id), form)
            })
    }
}
