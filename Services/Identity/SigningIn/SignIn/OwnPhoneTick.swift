import Foundation
import HTTPTypes
import Web

/// The sign-in form's tick «This is my phone». A cookie carries it through a new password, the second step and Gosuslugi.
enum OwnPhoneTick {
    static let input: Input<Bool> = .tick("own_phone")
    private static let cookie: String = "__Host-own-phone"
    /// As long as the steps of one sign-in may take together.
    private static let seconds: Int = 25 * 60

    /// Returns whether the browser is a phone's. A tablet's says «iPad», or does not say «Mobile».
    static func isOffered(to visit: Visit) -> Bool {
        let agent: String = visit.head[.userAgent] ?? ""
        return agent.contains("Mobile") && !agent.contains("iPad")
    }

    /// Returns whether it was ticked at an earlier step of this sign-in.
    static func isCarried(by visit: Visit) -> Bool { visit.cookie(cookie) == "yes" }

    /// Returns the answer with the cookie that carries the tick to the next step, or that drops an earlier one.
    static func carry(_ isTicked: Bool, in answer: Answer, to visit: Visit) -> Answer {
        guard isTicked || isCarried(by: visit) else { return answer }
        return answer.settingCookie(cookie, isTicked ? "yes" : "", seconds: isTicked ? seconds : 0)
    }
}
