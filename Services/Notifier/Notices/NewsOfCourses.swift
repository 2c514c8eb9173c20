import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// What a pupil hears of the courses that he has chosen (CO-3, CO-5): he alone, for his parents have no such section (TS-06).
enum NewsOfCourses {
    /// A change that the pupil made himself is not announced, and ends the sign-up's earlier notice.
    static func notice(of signUp: CourseSignUpChanged, version: Int64) -> Notice {
        let isNews = [.offered, .admitted, .notOpened].contains(signUp.state)
        return Notice(
            id: .derived(from: signUp.signUpID, "news"), childID: signUp.personID, schoolID: signUp.schoolID, day: signUp.day,
            at: signUp.at, audience: .pupil, topic: .diary,
            facts: .course(signUp.state, title: signUp.title, answerBy: signUp.answerBy), version: version, isEnded: !isNews,
            isOld: !isNews)
    }

    /// The places that wait for his answer, above his first page as long as they do.
    static func waiting(for visit: Visit, _ words: Words, in transaction: borrowing Transaction) throws -> [WaitsForReader] {
        try Notice.ofCourses(of: visit.viewer.personID, in: transaction).filter { notice in
            if case .course(.offered, _, let answerBy?) = notice.facts { visit.now < answerBy } else { false }
        }.map { notice in
            WaitsForReader(
                text: words.line(notice, isWoman: false, showsMoney: false), action: visit.tr("Answer"), address: "/journal/courses")
        }
    }
}
