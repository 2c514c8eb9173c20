import Directory
import Foundation
import JournalCore
import Kernel
import Postgres
import Web

/// One course with everybody who has signed up, in the order in which they came (TS-09).
struct OfferPage: Page {
    struct Row: Encodable, Sendable, Equatable {
        let number: Int
        let name: String
        /// The address of the pupil's page; nil where the reader may not open it.
        let profile: String?
        /// The pupil's class and the time of signing up: `9А · 14 декабря, 9:02`.
        let detail: String
        let state: Tag
    }

    struct Part: Encodable, Sendable, Equatable {
        let id: String
        let title: String
        /// The seats taken, available and needed: `Записано 12 из 15, нужно хотя бы 10`.
        let numbers: String
        let waiting: String?
        /// The URL of the period's study group; nil until the course opens.
        let group: String?
        let rows: [Row]
        let isEmpty: Bool
    }

    static let template = "courses/offer"
    let title: String
    let section = "groups"
    let detail: String
    let times: String
    let about: String?
    let parts: [Part]
    let address: String
    let mayChange: Bool
    let fields: [Field]
    let withdrawal: Confirmation?
    let saved: String?
}

extension OfferPage {
    private struct Reading {
        let offer: CourseOffer
        /// One for each period of the course.
        let lists: [SignUpList]
        let pupils: [UUID: ChildRecord]
        let links: StaffLinks
        let teacher: String?
        /// The staff who can be chosen as the course's teacher; nil when the user may not change the course.
        let staff: [PersonRecord]?
    }

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let form = try await FormRenderer(for: visit, errors: errors)
        let read = try await database.read { tx in
            let offer = try CourseOffer.named(visit, in: tx)
            visit.shows(school: offer.schoolID)
            let lists = try SignUpList.of([offer], in: tx)
            let signed: [UUID] = lists.flatMap { $0.all.map(\.personID) }
            let links: StaffLinks = try StaffLinks(visit, pupils: signed, in: tx)
            let pupils = try Directory.children(signed, in: tx)
            let mayChange = try Directory.schools(of: visit.viewer, .manageGroups, in: tx).contains { $0.id == offer.schoolID }
            let staff: [PersonRecord]? = try mayChange && !offer.hasEnded ? OfferCourses.staff(of: offer.schoolID, in: tx) : nil
            return Reading(
                offer: offer, lists: lists, pupils: Dictionary(pupils.map { ($0.id, $0) }, uniquingKeysWith: { $1 }),
                links: links, teacher: try Directory.person(offer.teacherID, in: tx)?.name.full, staff: staff)
        }
        let offer = read.offer
        let staff = read.staff
        title = offer.title
        let words: [String?] = [offer.kind.text(visit), offer.audience(visit), read.teacher, offer.window(visit)]
        detail = words.compactMap(\.self).joined(separator: " · ")
        times = WeeklyTime.text(offer.times, visit)
        about = offer.about.isEmpty ? nil : offer.about
        parts = zip(offer.periods, read.lists).map { period, list in Self.part(offer, period, list, read, visit) }
        address = offer.address
        mayChange = staff != nil
        fields = staff.map { OfferForm.inputs.fields(form, offer, staff: $0) } ?? []
        withdrawal =
            staff == nil || offer.periods.contains { $0.groupID != nil }
            ? nil
            : Confirmation(
                id: "withdraw", button: visit.tr("Take the course back"), heading: offer.title,
                sentence: visit.tr("Whoever has signed up goes to his second choice if there is room."),
                action: Routes.address("/journal/course-offers/{offer}/withdrawal", offer.id),
                decision: visit.tr("Take the course back"))
        saved = visit.isAsked(.saved) ? visit.tr("Saved") : nil
    }

    private static func part(
        _ offer: CourseOffer, _ period: CourseOffer.Period, _ list: SignUpList, _ read: Reading, _ visit: Visit
    ) -> Part {
        let rows = list.all.sorted { $0.number < $1.number }.enumerated().map { place, one in
            let pupil = read.pupils[one.personID]
            let words: [String?] = [pupil?.className?.text, visit.format.moment(one.signedAt, now: visit.now)]
            let state = one.state.text(visit)
            return Row(
                number: place + 1, name: pupil?.listedName ?? "…", profile: read.links.pupil(one.personID),
                detail: words.compactMap(\.self).joined(separator: " · "),
                state: one.state.hasSeat && one.state != .offered ? .plain(state) : .wait(state))
        }
        return Part(
            id: period.id.text, title: period.text(visit),
            numbers: visit.tr("%@ of %@ places are taken; at least %@ pupils are needed.", list.taken, list.largest, offer.smallest),
            waiting: list.waiting == 0 ? nil : visit.trn(list.waiting, "%d waits", "%d wait"),
            group: period.groupID.map { Routes.address("/journal/groups/{group}", $0) }, rows: rows, isEmpty: rows.isEmpty)
    }
}
