import Foundation
import Kernel
import Postgres

/// One pupil's work for an `Assignment`, with all its versions and reviews. A pupil who has sent nothing has none.
struct Submission: Sendable, Equatable, Identifiable {
    enum State: String, Sendable, Encodable {
        case notHandedIn, handedIn, returned, accepted
    }

    struct Version: Sendable, Equatable {
        let number: Int
        let text: String
        /// In the order of the pages, with those that have been deleted since.
        let fileIDs: [UUID]
        let sentBy: UUID
        let sentAt: Date
    }

    struct Review: Sendable, Equatable {
        let number: Int
        /// The number of the version that the teacher saw.
        let version: Int
        let isAccepted: Bool
        let comment: String
        let reviewedBy: UUID
        let reviewedAt: Date
    }

    let id: UUID
    let taskID: UUID
    let pupilID: UUID
    /// When the last version before the first review came: correcting returned work does not make it late.
    let handedAt: Date
    private(set) var latest: Version
    /// The versions before the latest, oldest first.
    private(set) var earlier: [Version] = []
    /// The reviews that are not withdrawn, oldest first.
    private(set) var reviews: [Review] = []

    var state: State { review(of: latest).map { $0.isAccepted ? .accepted : .returned } ?? .handedIn }

    /// The raw value of ``state`` in SQL, for a row of `submission` with the alias `s`.
    static let stateColumn: SQL = """
        coalesce((
            select case when r.is_accepted then 'accepted' else 'returned' end from submission_review r
            where r.submission_id = s.id and r.version = s.version and r.withdrawn_at is null order by r.number desc limit 1), 'handedIn')
        """

    func review(of version: Version) -> Review? { reviews.last { $0.version == version.number } }

    func isLate(for deadline: Assignment.Deadline?) -> Bool { deadline.map { handedAt > $0.moment } ?? false }

    static func id(task: UUID, pupil: UUID) -> UUID { .derived(from: task, "submission \(pupil.text)") }

    /// Makes everybody else who changes this work wait until the transaction ends. The work need not exist yet.
    static func lock(task: UUID, pupil: UUID, in tx: borrowing Transaction) throws {
        try tx.execute("select pg_advisory_xact_lock(hashtextextended(\(id(task: task, pupil: pupil).text), 0))")
    }

    static func find(task: UUID, pupil: UUID, in tx: borrowing Transaction) throws -> Submission? {
        try all(where: "s.task_id = \(task) and s.person_id = \(pupil)", in: tx).first
    }

    /// Returns the works that match a condition on `submission` with the alias `s`.
    static func all(where condition: SQL, in tx: borrowing Transaction) throws -> [Submission] {
        var found: [Submission] = []
        _ = try tx.records(
            """
            select s.id, s.task_id, s.person_id, s.handed_at, v.number, v.body, v.file_ids, v.sent_by, v.sent_at,
                r.number as review, r.is_accepted, r.comment, r.reviewed_by, r.reviewed_at
            from submission s join submission_version v on v.submission_id = s.id
            left join submission_review r on r.submission_id = s.id and r.version = v.number and r.withdrawn_at is null
            where \(condition) order by s.id, v.number, r.number
            """
        ) { row in
            let id: UUID = try row["id"]
            let version: Version = try Version(
                number: row["number"], text: row["body"], fileIDs: row["file_ids", as: [UUID].self], sentBy: row["sent_by"],
                sentAt: row["sent_at"])
            var work: Submission =
                try found.last?.id == id
                ? found.removeLast()
                : Submission(id: id, taskID: row["task_id"], pupilID: row["person_id"], handedAt: row["handed_at"], latest: version)
            if work.latest.number != version.number {
                work.earlier.append(work.latest)
                work.latest = version
            }
            if let number = try row["review", as: Int?.self] {
                work.reviews.append(
                    try Review(
                        number: number, version: version.number, isAccepted: row["is_accepted"], comment: row["comment"],
                        reviewedBy: row["reviewed_by"], reviewedAt: row["reviewed_at"]))
            }
            found.append(work)
        }
        return found
    }

    /// Stores a review of one of its versions. The caller holds the work's lock.
    func addReview(
        of version: Int, isAccepted: Bool, comment: String, by teacher: UUID, at now: Date, in tx: borrowing Transaction
    ) throws {
        try tx.execute(
            """
            insert into submission_review (submission_id, number, version, is_accepted, comment, reviewed_by, reviewed_at)
            select \(id), coalesce(max(number), 0) + 1, \(version), \(isAccepted), \(comment), \(teacher), \(now)
            from submission_review where submission_id = \(id)
            """)
        try SubmittedFile.markKept(task: taskID, pupil: pupilID, at: now, in: tx)
    }
}
