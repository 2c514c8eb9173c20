import Kernel
import Web

/// One fact of a letter's opening. It makes one short sentence, which is worded for the place that it takes.
struct Clause: Sendable, Equatable {
    var weight: Matter.Weight
    /// The wording with the child's name: «Маша получила 5».
    let named: String
    /// The wording after the child has been named: «она получила 5».
    var again: String
    /// The wording without the child: «получила 5».
    let bare: String
    /// The wording after a sentence with the same verb: «у неё пятёрка».
    var afterSameVerb: String?
    /// What a subject line says in place of a long `named`.
    var shorter: String?
    /// What is said instead, once, if it holds for all children of the family.
    var common: LetterContent.Lead?
    /// Whether it tells of holidays, bells or days at home, which concern the family even if it has one child.
    var isOfCalendar: Bool = false
    /// Whether it is a request or a low balance that can wait for the next letter, and so never goes first.
    var canWait: Bool = false
}

/// Makes clauses about one child, in the child's gender and with the name in the right case.
struct ClauseMaker: Sendable {
    let name: String
    /// The name as it follows «у»; nil where its spelling does not settle that.
    let genitive: String?
    private let gender: Gender?
    private let words: Words

    init(_ name: String, _ gender: Gender?, _ words: Words) {
        self.name = name
        self.gender = gender
        self.words = words
        let endings: String = gender == .female ? "еиоуэюбвгдзклмнпрстшь" : "еиоуэю"
        let isInvariable: Bool = name.allSatisfy(\.isLetter) && name.last.map { endings.contains($0) } == true
        genitive = words.language == .english ? name : GivenName(name, gender).genitive ?? (isInvariable ? name : nil)
    }

    /// The child after «у». A name that cannot be declined follows a noun that can: «вашего ребёнка (Ким)».
    private var owner: String { genitive ?? words.tr("your child (%@)", name) }

    /// Says what the child did.
    ///
    /// - Parameter noun: what the child "has" instead, because a Russian verb in the past tense needs a known gender.
    func deed(_ weight: Matter.Weight, he: String, she: String, noun: String) -> Clause {
        guard gender != nil || words.language == .english else { return possession(weight, noun) }
        let text: String = gender == .female ? she : he
        let named: String = "\(name) \(text)"
        let again: String = gender == nil ? named : gender == .female ? words.tr("she %@", text) : words.tr("he %@", text)
        var clause: Clause = Clause(weight: weight, named: named, again: again, bare: text)
        let also: String? = text.hasPrefix("got ") ? addition(clause) : nil
        clause.afterSameVerb = words.language == .russian ? possession(weight, noun).again : also
        return clause
    }

    /// Returns a deed as it adds to the sentence before it: «ещё она получила 5».
    func addition(_ clause: Clause) -> String {
        guard words.language == .russian else { return clause.again.replacing(" \(clause.bare)", with: " also \(clause.bare)") }
        return gender == nil ? clause.again : "ещё \(clause.again)"
    }

    /// Says what the child does at present, which needs no gender.
    func state(_ weight: Matter.Weight, _ text: String) -> Clause {
        guard gender == nil else { return deed(weight, he: text, she: text, noun: text) }
        return Clause(weight: weight, named: "\(name) \(text)", again: "\(name) \(text)", bare: text)
    }

    /// Returns a clause as it begins a subject line: with the child's name, or with «у» and the name.
    func headline(_ clause: Clause) -> String {
        if let shorter = clause.shorter, clause.named.count > 60 { return shorter }
        let isNamedFirst: Bool = clause.named.hasPrefix(name) || genitive != nil && beginsWithChild(clause)
        return (isNamedFirst ? clause.named : "\(name): \(clause.bare)").asSentence
    }

    /// Returns a clause as the child's second sentence. After «учитель оставил…» or «столовая ответила…» a pronoun would mislead.
    func wording(of clause: Clause, after first: Clause) -> String {
        guard beginsWithChild(first), first.weight != .praise else { return clause.named }
        let verb: Substring = first.bare.prefix { $0 != " " }
        return clause.bare.hasPrefix("\(verb) ") ? clause.afterSameVerb ?? clause.again : clause.again
    }

    private func beginsWithChild(_ clause: Clause) -> Bool { clause.named.hasPrefix(name) || clause.named.hasPrefix("у \(owner) ") }

    /// Says what the child has: «у Маши контрольная».
    func possession(_ weight: Matter.Weight, _ noun: String) -> Clause {
        let named: String = words.tr("%@ has %@", owner, noun)
        let again: String =
            gender == nil
            ? words.tr("there is also %@", noun) : gender == .female ? words.tr("she has %@", noun) : words.tr("he has %@", noun)
        let repeatsName: Bool = gender == nil && words.language == .english
        return Clause(weight: weight, named: named, again: repeatsName ? named : again, bare: noun)
    }

    /// Says something that has a subject of its own.
    ///
    /// - Parameter named: words it with the genitive of the child's name. Otherwise the name precedes a colon.
    func event(_ weight: Matter.Weight, _ text: String, named: (String) -> String? = { _ in nil }) -> Clause {
        Clause(weight: weight, named: named(owner) ?? "\(name): \(text)", again: text, bare: text)
    }

    /// Says something that can follow «у Маши» as well as stand alone.
    func circumstance(_ weight: Matter.Weight, _ text: String) -> Clause {
        event(weight, text) { owner in
            guard words.language == .english else { return words.tr("for %@, %@", owner, text) }
            let isOwned: Bool = ["the trip ", "the account ", "the balance ", "the average ", "a mark ", "a meal "].contains(
                where: text.hasPrefix)
            return isOwned ? "\(owner)'s\(text.drop { $0 != " " })" : words.tr("for %@, %@", owner, text)
        }
    }
}
