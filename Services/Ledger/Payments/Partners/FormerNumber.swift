import Directory
import Foundation
import Postgres

/// Finds accounts by the numbers that they had in their school's former system (IN-5).
///
/// A line keeps the number as it was written and is resolved on every reading, so a statement may be loaded before the balances.
enum FormerNumber {
    /// Joins a line `l`, whose statement is `s`, to the row `former`:
    /// `accounts` has all accounts that a former number fits, and `account` the one to credit, if that is beyond doubt.
    static let join: SQL = """
        cross join lateral (
            select accounts, case when cardinality(accounts) = 1 and day < least(l.day, s.dated) then accounts[1] end as account
            from (
                select max(b.day) as day, coalesce(array_agg(m.number order by m.number), '{}') || case when count(*) > 0 then array(
                    select own.number from meals_account own
                    where own.number = l.account_number and own.id <> all(array_agg(b.account_id)) and (own.school_id = l.school_id
                        or exists (select from \(Directory.allStays) stay
                            where stay.person_id = own.person_id and stay.school_id = l.school_id))
                ) end as accounts
                from opening_balance b cross join lateral (select number from meals_account where id = b.account_id offset 0) m
                where b.school_id = l.school_id
                    and ltrim(b.former_number, '0') = \(written(toOwnAccount: isToSchool))
            ) fits offset 0
        ) former
        """

    /// The condition that line `l`, whose statement is `s`, names the number of a row that a confirmed list has set aside.
    static let isSetAside: SQL = """
        exists (
            select from opening_list aside where aside.school_id = l.school_id and aside.is_confirmed
                and \(written(toOwnAccount: isToSchool)) = any(aside.set_aside_numbers) offset 0)
        """

    /// Returns an account's former number at its school, if a transfer that names it finds this account and no other.
    static func working(for account: Account, in tx: borrowing Transaction) throws -> String? {
        try tx.first(
            """
            select b.former_number from opening_balance b
            where b.account_id = \(account.id) and b.school_id = \(account.schoolID) and length(b.former_number) >= 5
                and b.former_number <> \(account.number)
                and not exists (
                    select from opening_balance other where other.school_id = b.school_id and other.account_id <> b.account_id
                        and ltrim(other.former_number, '0') = ltrim(b.former_number, '0'))
                and not exists (
                    select from meals_account own
                    where own.number = lpad(b.former_number, 10, '0') and own.school_id = b.school_id and own.id <> b.account_id)
            """, as: String.self)
    }

    /// The number that line `l` names, without leading zeros.
    ///
    /// The reader of statements takes only ten digits for an account. A number of another length counts if the purpose calls it an
    /// account and has no other long number, and the payment has surely come to the statement's own bank account.
    static func written(toOwnAccount isOwn: SQL) -> SQL {
        """
        ltrim(coalesce(nullif(l.account_number, ''),
            case when s.purpose !~ '[0-9]{5}[^0-9].*[0-9]{5}' and s.purpose !~ '(^|[^0-9])[0-9]{10}([^0-9]|$)'
                    and (s.payee_account = '' or \(isOwn))
                then substring(s.purpose from '(?:[лЛ][/. ]?[сС][чЧ]?|[сС][чЧ][еЕёЁ][тТ][уУ]?)[ .:№N]*([0-9]{5,})') end), '0')
        """
    }

    private static let isToSchool: SQL =
        "exists (select from bank_period own where own.school_id = l.school_id and own.account = s.payee_account)"
}
