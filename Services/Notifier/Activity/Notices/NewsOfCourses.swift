import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// Writes a pupil's notices of chosen courses (CO-3, CO-5); parents have no such section and get none (TS-06).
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

    /// Returns a home-page line for each offered course place that still awaits the pupil's answer.
    static func waiting(for visit: Visit, _ words: Words, in transaction: borrowing Transaction) throws -> [WaitsForReader] {
        try Notice.ofCourses(of: visit.viewer.personID, in: transaction).filter { notice in
            if case .course(.offered, _, let answerBy?) = notice.facts { visit.now < answerBy } else { false }
        }.map { notice in
            WaitsForReader(
                text: words.line(notice, isWoman: false, showsMoney: false), action: visit.tr("Answer"), address: "/journal/courses")
        }
    }
}
