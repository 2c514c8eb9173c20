import Foundation
import Web

/// Names that people have typed, as they stand inside a sentence.
extension Words {
    /// «алгебра», «история России»; «ИЗО», «Python» and «Россия — мои горизонты» keep their capital.
    func subjectInSentence(_ subject: String) -> String {
        let word = subject.prefix { $0.isLetter }
        let isCommon =
            word.count > 1 && word.dropFirst().allSatisfy { $0.isLowercase && !$0.isASCII } && word != "Россия"
        return isCommon ? subject.prefix(1).lowercased() + subject.dropFirst() : subject
    }

    /// Returns a line as it follows a child's name and a colon. An abbreviation keeps its capitals.
    func afterName(_ line: String) -> String {
        guard language == .english, line.first?.isASCII == true else { return subjectInSentence(line) }
        return line.dropFirst().first?.isUppercase == true ? line : line.prefix(1).lowercased() + line.dropFirst()
    }

    /// « (главный вход)»; nothing for an empty name.
    func inBrackets(_ name: String?) -> String {
        name.flatMap { $0.isEmpty ? nil : " (\(subjectInSentence($0)))" } ?? ""
    }

    /// «Вошла в школу в 8:09».
    func passage(_ notice: Notice, isWoman: Bool) -> String {
        let way: String = way(of: notice, isWoman: isWoman)
        return notice.isTimeUnknown ? tr("%@, time unknown", way) : tr("%@ at %@", way, format.time(notice.at))
    }

    /// «Вошла в школу».
    func way(of passage: Notice, isWoman: Bool) -> String {
        if passage.kind == .entered { return isWoman ? tr("She came in") : tr("He came in") }
        return isWoman ? tr("She went out") : tr("He went out")
    }
}
