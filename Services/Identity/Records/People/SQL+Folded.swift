import Postgres

extension SQL {
    /// A text expression as `person.search_name` stores names: in lower case, with «е» for «ё».
    static func folded(_ text: SQL) -> SQL { "translate(lower((\(text)) collate \"und-x-icu\"), 'ё', 'е')" }
}
