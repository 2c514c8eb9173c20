import Directory
import Foundation
import JournalCore
import Kernel
import Postgres
import Web

/// A pupil's page of one course, where he chooses a period and a second-choice course (TS-08).
struct CoursePage: Page {
    static let template = "courses/show"
    let title: String
    let section = "courses"
    let detail: String
    let times: String
    let about: String?
    let address: String
    /// Whether the pupil can sign up now.
    let isOpen: Bool
    /// Why the pupil cannot sign up; shown when `isOpen` is false.
    let reason: String
    let periodField: Field?
    let secondField: Field?
}

extension CoursePage {
    private struct Reading {
        let offer: CourseOffer
        let own: SignUp?
        let teacher: String?
        /// One for each period of the course.
        let lists: [SignUpList]
        /// The courses that can be the pupil's second choice.
        let others: [CourseOffer]
    }

    init(for visit: Visit, _ database: Database, errors: FieldErrors? = nil) async throws {
        let form = try await FormRenderer(for: visit, errors: errors)
        let read = try await database.read { tx in
            let (pupil, offer, own) = try ChooseCourse.named(visit, in: tx)
            let others = try CourseOffer.found(
                """
                school_id = \(offer.schoolID) and id <> \(offer.id) and not ended and opens_at <= \(visit.now) and closes_at > \(visit.now)
                """, in: tx
            ).filter { $0.isFor(pupil) }
            let hasLeft = try FormerTeachers(among: [offer.teacherID], in: tx).includes(offer.teacherID, at: offer.schoolID)
            return Reading(
                offer: offer, own: own, teacher: try hasLeft ? nil : Directory.person(offer.teacherID, in: tx)?.name.full,
                lists: try SignUpList.of([offer], in: tx), others: others)
        }
        let offer = read.offer
        title = offer.title
        let words: [String?] = [offer.kind.text(visit), offer.audience(visit), read.teacher, offer.window(visit)]
        detail = words.compactMap(\.self).joined(separator: " · ")
        times = WeeklyTime.text(offer.times, visit)
        about = offer.about.isEmpty ? nil : offer.about
        address = offer.choosing
        let state = read.own.flatMap { $0.state.isOpen ? $0.state : nil }
        isOpen = state == nil && offer.isOpen(at: visit.now) && offer.periods.contains { $0.isOpen(on: visit.today) }
        reason = state.map { "\(visit.tr("You have chosen this course:")) \($0.text(visit))" } ?? offer.window(visit)
        let periods = zip(offer.periods, read.lists).filter { period, _ in period.isOpen(on: visit.today) }.map { period, list in
            let places =
                list.free > 0 ? visit.trn(list.free, "%d free place", "%d free places") : visit.tr("full, with a waiting list")
            return (value: period.id, title: "\(period.text(visit)): \(places)")
        }
        let inputs = ChooseCourse.inputs
        periodField = isOpen ? form.field(inputs.period, among: periods) : nil
        let seconds = read.others.flatMap { other in
            other.periods.map { (value: Optional($0.id), title: "\(other.title), \($0.text(visit))") }
        }
        let hasSecond = isOpen && (!seconds.isEmpty || form.errors[inputs.second] != nil)
        secondField = hasSecond ? form.field(inputs.second, among: seconds, blank: visit.tr("without a second choice")) : nil
    }
}
