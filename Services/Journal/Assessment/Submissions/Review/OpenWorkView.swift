import Directory
import Foundation
import Kernel
import Postgres
import Web

/// One pupil's work as his teacher sees it, with the form of its review.
struct OpenWorkView: Encodable, Sendable {
    struct File: Encodable, Sendable {
        let id: String
        let address: String
        let name: String
        let size: String
        let turns: Int
        let nextTurns: Int
    }

    struct Version: Encodable, Sendable {
        /// Who sent it, and when.
        let sent: String
        let text: String
        let pictures: [File]
        let downloads: [File]
        let isPurged: Bool
        let review: String?
    }

    struct Key: Encodable, Sendable {
        let value: String
        let label: String
    }

    let pupil: String
    let name: String
    /// The address of the pupil's page; nil where the reader may not open it.
    let profile: String?
    let status: String
    let latest: Version?
    /// The earlier versions that were reviewed, newest first.
    let earlier: [Version]
    let version: Int
    /// The number of the latest version's review.
    let reviewed: Int?
    let mayReturn: Bool
    let comment: Field?
    let mark: Field?
    let markSeen: String
    let keys: [Key]
    let reason: Field?
    /// Why the mark cannot be written, or needs a reason.
    let lock: String?

    /// - Parameter isAsked: whether the page asks about what has changed, so that the form may now name the newest version.
    init(
        _ child: ChildRecord, in all: ReviewedClass, _ column: HomeworkColumn?, _ form: FormRenderer, isAsked: Bool,
        _ tx: borrowing Transaction
    ) throws {
        let visit: Visit = form.visit
        let inputs: ReviewForm.Fields = ReviewForm.inputs
        let work: Submission? = all.works[child.id]
        let standing: Submission.Review? = work.flatMap { $0.review(of: $0.latest) }
        let versions: [Version] = try work.map { try Self.versions(of: $0, visit, in: tx) } ?? []
        let fresh: FormRenderer = FormRenderer(for: visit, typed: nil, errors: form.errors)
        let present: String = column?.mark(of: child.id).text ?? ""
        pupil = child.id.text
        name = child.listedName
        profile = try StaffLinks(visit, pupils: [child.id], in: tx).pupil(child.id)
        status = all.status(of: child, visit)
        latest = versions.first
        earlier = Array(versions.dropFirst())
        version = (isAsked ? nil : form.reader?[inputs.version]) ?? work?.latest.number ?? 0
        reviewed = standing?.number
        mayReturn = all.mayReturn(to: child.id)
        let typedComment: String? = form.reader?.sentText(of: inputs.comment)
        comment = work == nil ? nil : fresh.field(inputs.comment, typedComment ?? standing?.comment)
        markSeen = present
        reason = column?.lock.field(form.typed, form.errors, visit) == nil ? nil : form.field(inputs.reason)
        guard let column, column.lock.mayWrite, column.delay == nil else {
            lock = column?.delay ?? column?.lock.words(visit) ?? visit.tr("You have no lesson in which this pupil could get the mark.")
            mark = nil
            keys = []
            return
        }
        let sent: String? = form.reader?.sentText(of: inputs.mark)
        let typed: String = form.reader?[inputs.key] ?? (sent == form.reader?[inputs.markSeen] ? nil : sent) ?? present
        let place: String = visit.tr("It goes into the lesson of %@.", visit.format.date(column.key.day))
        let hint: String = present.isEmpty || typed == present ? place : place + " " + visit.tr("The gradebook has «%@».", present)
        lock = column.lock.words(visit)
        mark = fresh.field(inputs.mark, typed, hint: hint)
        keys = Self.keys(within: column.marking.limits[child.id], visit)
    }

    private static func keys(within limit: LessonMarking.Limit?, _ visit: Visit) -> [Key] {
        let marks: [String] = limit == nil ? ["5", "4", "3", "2"] : limit == .pass ? ["зач", "незач"] : []
        return marks.map { Key(value: $0, label: $0) }
            + HomeworkState.allCases.map { Key(value: $0.sign, label: "\($0.sign) " + OwedMark(due: nil, homework: $0).words(visit)) }
    }

    private static func versions(of work: Submission, _ visit: Visit, in tx: borrowing Transaction) throws -> [Version] {
        let shown: [Submission.Version] = [work.latest] + work.earlier.reversed().filter { work.review(of: $0) != nil }
        let files: [UUID: SubmittedFile] = try SubmittedFile.all(shown.flatMap(\.fileIDs), in: tx)
        let adults: [UUID] = shown.map(\.sentBy).filter { $0 != work.pupilID } + work.reviews.map(\.reviewedBy)
        let people: [UUID: PersonRecord] = try adults.isEmpty ? [:] : Directory.people(adults, in: tx)
        func name(_ person: UUID) -> String { people[person]?.name.initials ?? KeptBook.nobody }
        func view(_ file: SubmittedFile, _ name: String) -> File {
            File(
                id: file.id.text, address: file.teacherAddress, name: name, size: visit.format.size(file.size), turns: file.quarterTurns,
                nextTurns: (file.quarterTurns + 1) % 4)
        }
        return shown.map { version in
            let stored: [SubmittedFile] = version.fileIDs.compactMap { files[$0] }
            let moment: String = visit.format.moment(version.sentAt, now: visit.now)
            let review: String? = work.review(of: version).map { review in
                let verdict: String = review.isAccepted ? visit.tr("work accepted") : visit.tr("work returned")
                return "\(name(review.reviewedBy)): \(verdict). \(review.comment)"
            }
            return Version(
                sent: version.sentBy == work.pupilID
                    ? visit.tr("Sent by the pupil: %@", moment) : visit.tr("Sent for the pupil by %@: %@", name(version.sentBy), moment),
                text: version.text, pictures: stored.filter(\.isPicture).enumerated().map { view($1, visit.tr("Photo %@", $0 + 1)) },
                downloads: stored.filter { !$0.isPicture }.map { view($0, $0.name) }, isPurged: stored.count < version.fileIDs.count,
                review: review)
        }
    }
}
