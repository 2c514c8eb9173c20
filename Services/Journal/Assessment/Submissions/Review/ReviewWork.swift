import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// Accepts or returns one pupil's work together with its mark, or undoes that. A repeated request changes nothing.
struct ReviewWork {
    /// The work, its review or its mark is not what the teacher saw, so nothing is saved (HW-4).
    struct Conflict: Error {
        let question: String
    }

    private let pupil: UUID
    private let reviewed: ReviewedClass
    private let column: HomeworkColumn?
    private let reader: FormReader
    private let outbox: Outbox

    private var inputs: ReviewForm.Fields { ReviewForm.inputs }
    private var visit: Visit { reader.visit }
    private var work: Submission? { reviewed.works[pupil] }
    private var standing: Submission.Review? { work.flatMap { $0.review(of: $0.latest) } }
    private var presentMark: String { column?.mark(of: pupil).text ?? "" }

    /// Locks the work and then the lesson of its mark.
    init(of pupil: UUID, _ reader: FormReader, _ outbox: Outbox, in tx: borrowing Transaction) throws {
        try Submission.lock(task: try reader.visit.uuid("assignment"), pupil: pupil, in: tx)
        self.pupil = pupil
        self.reader = reader
        self.outbox = outbox
        reviewed = try ReviewedClass(reader.visit, in: tx)
        guard reviewed.pupil(pupil) != nil else { throw Problem.notFound }
        column = try HomeworkColumn(of: pupil, in: reviewed, AssignmentMarks(reviewed, in: tx), reader.visit, isWriting: true, tx)
    }

    /// - Returns: the address at which the teacher goes on.
    func run(in tx: borrowing Transaction) throws -> String {
        try PublishSubmissions.check(reviewed.task, in: tx)
        let undone: Int? = try reader.read(inputs.undone)
        if let number = undone {
            try undo(number, in: tx)
            return reviewed.address(of: pupil)
        }
        try review(in: tx)
        return reviewed.address(of: reviewed.waiting(after: pupil), saved: pupil)
    }

    private func review(in tx: borrowing Transaction) throws {
        let (version, comment) = try reader.read(inputs.version, inputs.comment)
        guard version == work?.latest.number ?? 0 else {
            throw Conflict(question: visit.tr("A newer version has come, and is shown here. Does your review hold for it?"))
        }
        let isAccepted: Bool = reader[inputs.isReturned] != true
        let mark: CellEntry? = try changedMark(in: tx)
        if let standing, standing.isAccepted == isAccepted, standing.comment == comment, mark == nil { return }
        guard standing == nil || standing?.number == reader[inputs.reviewed] else {
            throw Conflict(question: visit.tr("This work was reviewed meanwhile. Should your review replace that one?"))
        }
        if !isAccepted {
            guard reviewed.mayReturn(to: pupil) else {
                throw FieldErrors(inputs.comment, visit.tr("This work cannot be handed in again, so it cannot be returned."))
            }
            guard !comment.isEmpty else { throw FieldErrors(inputs.comment, visit.tr("Write what the pupil should correct.")) }
        }
        if let mark { try column?.write(mark, reader, reviewed.learners, in: tx, outbox) }
        guard let work else { return }
        try work.addReview(of: version, isAccepted: isAccepted, comment: comment, by: visit.viewer.personID, at: visit.now, in: tx)
        guard let mark else { return }
        try tx.execute(
            """
            update submission_review set mark_before = \(presentMark), mark_after = \(mark.text)
            where submission_id = \(work.id) and number = (select max(number) from submission_review where submission_id = \(work.id))
            """)
    }

    /// Returns what the cell is to hold; nil if the teacher has left it alone, or if it holds that already.
    private func changedMark(in tx: borrowing Transaction) throws -> CellEntry? {
        let (key, typed, seen) = try reader.read(inputs.key, inputs.mark, inputs.markSeen)
        guard key != nil || reader.has(inputs.mark) && typed != seen else { return nil }
        guard column != nil else { throw FieldErrors(inputs.mark, visit.tr("You have no lesson in which this pupil could get the mark.")) }
        let mark: CellEntry = try entry(key ?? typed, in: tx)
        guard mark.text != presentMark else { return nil }
        guard presentMark.isEmpty || presentMark == seen else {
            throw Conflict(question: visit.tr("The gradebook has «%@» for this work now. Should your mark replace it?", presentMark))
        }
        return mark
    }

    private func entry(_ text: String, in tx: borrowing Transaction) throws -> CellEntry {
        let rules: AssessmentRules = try AssessmentRules.of(school: reviewed.task.schoolID, in: tx)
        guard let entry = try? CellEntry(text, on: column?.key.day, by: rules), entry.attendance == .present else {
            throw FieldErrors(inputs.mark, visit.tr("Write a mark such as 5, 4- or 4/3, or one of the signs +, ± and −."))
        }
        return entry
    }

    /// Withdraws the last review, and restores its mark unless that has been changed since.
    private func undo(_ number: Int, in tx: borrowing Transaction) throws {
        guard let work, work.reviews.contains(where: { $0.number == number }) else { return }
        guard standing?.number == number else {
            throw Conflict(question: visit.tr("That review cannot be undone: a newer version or review has come."))
        }
        let marks: (String?, String?)? = try tx.rows(
            """
            update submission_review set withdrawn_at = \(visit.now) where submission_id = \(work.id) and number = \(number)
            returning mark_before, mark_after
            """, as: String?.self, String?.self
        ).first
        guard case (let before?, let after)? = marks else { return }
        guard let column else { throw FieldErrors(inputs.mark, visit.tr("You have no lesson in which this pupil could get the mark.")) }
        if after == presentMark { try column.write(try entry(before, in: tx), reader, reviewed.learners, in: tx, outbox) }
    }
}
